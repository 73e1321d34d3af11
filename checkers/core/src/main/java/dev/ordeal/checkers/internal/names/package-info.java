/** Patterns with which users select names. */
@NullMarked
package dev.ordeal.checkers.internal.names;

import org.jspecify.annotations.NullMarked;
