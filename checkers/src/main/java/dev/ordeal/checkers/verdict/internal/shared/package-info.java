/** Turns the facts of a run into findings, and decides what follows from them. */
@NullMarked
package dev.ordeal.checkers.verdict.internal.shared;

import org.jspecify.annotations.NullMarked;
