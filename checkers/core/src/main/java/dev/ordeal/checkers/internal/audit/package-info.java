/** Tests a custom checker on changed copies of a history, to see whether its verdict holds. */
@NullMarked
package dev.ordeal.checkers.internal.audit;

import org.jspecify.annotations.NullMarked;
