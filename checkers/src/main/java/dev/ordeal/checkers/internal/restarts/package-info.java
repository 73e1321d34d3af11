/** Checks that crashed nodes can start again. */
@NullMarked
package dev.ordeal.checkers.internal.restarts;

import org.jspecify.annotations.NullMarked;
