/** Tests of clock skew injection. */
@NullMarked
package dev.ordeal.harness.internal.clock;

import org.jspecify.annotations.NullMarked;
