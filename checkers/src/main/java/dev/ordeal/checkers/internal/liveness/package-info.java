/** Checks that every node works again after the last fault. */
@NullMarked
package dev.ordeal.checkers.internal.liveness;

import org.jspecify.annotations.NullMarked;
