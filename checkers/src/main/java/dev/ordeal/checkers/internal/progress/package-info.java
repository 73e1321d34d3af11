/** Finds the clients that a correct system may leave unserved. */
@NullMarked
package dev.ordeal.checkers.internal.progress;

import org.jspecify.annotations.NullMarked;
