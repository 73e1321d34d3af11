/** The limits on the time and the memory of a check. */
@NullMarked
package dev.ordeal.checkers.internal.budget;

import org.jspecify.annotations.NullMarked;
