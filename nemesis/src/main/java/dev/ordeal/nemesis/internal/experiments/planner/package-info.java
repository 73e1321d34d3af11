/**
 * Decides which experiment runs when, and on which stack. {@link Planner} is the entry point. All
 * types are immutable, and know an experiment only by its traits.
 */
@NullMarked
package dev.ordeal.nemesis.internal.experiments.planner;

import org.jspecify.annotations.NullMarked;
