/** The small node programs that the conformance tests run on every backend. */
@NullMarked
package dev.ordeal.harness.cluster.testnode;

import org.jspecify.annotations.NullMarked;
