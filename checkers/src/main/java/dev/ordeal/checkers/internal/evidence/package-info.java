/** Finds what a verdict rests on, and what is missing for a valid one. */
@NullMarked
package dev.ordeal.checkers.internal.evidence;

import org.jspecify.annotations.NullMarked;
