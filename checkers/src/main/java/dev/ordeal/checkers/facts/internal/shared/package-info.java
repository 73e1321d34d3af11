/** The facts of a run, from which rules derive its verdict. */
@NullMarked
package dev.ordeal.checkers.facts.internal.shared;

import org.jspecify.annotations.NullMarked;
