/**
 * Searches for failing runs without a hand-written plan, and reduces them.
 *
 * <p>An {@link dev.ordeal.nemesis.explore.Exploration} runs a trial under many generated plans that
 * stay within a {@link dev.ordeal.nemesis.explore.FaultModel}. A {@link
 * dev.ordeal.nemesis.explore.Counterexample} is a failing run together with its shrunk form.
 */
@NullMarked
package dev.ordeal.nemesis.explore;

import org.jspecify.annotations.NullMarked;
