/** Conformance tests that every backend must pass, and their helpers. */
@NullMarked
package dev.ordeal.harness.cluster;

import org.jspecify.annotations.NullMarked;
