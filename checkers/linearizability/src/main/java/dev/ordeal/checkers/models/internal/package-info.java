/** The shapes of operations that several models share. */
@NullMarked
package dev.ordeal.checkers.models.internal;

import org.jspecify.annotations.NullMarked;
