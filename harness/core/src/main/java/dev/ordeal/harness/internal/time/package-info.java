/** The clock of a run, which stops at breakpoints. */
@NullMarked
package dev.ordeal.harness.internal.time;

import org.jspecify.annotations.NullMarked;
