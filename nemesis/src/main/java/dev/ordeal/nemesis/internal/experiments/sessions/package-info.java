/**
 * Starts a stack for each session that the planner chooses, and stores the results that the judge
 * derives. {@link ExperimentRunner} is the entry point.
 */
@NullMarked
package dev.ordeal.nemesis.internal.experiments.sessions;

import org.jspecify.annotations.NullMarked;
