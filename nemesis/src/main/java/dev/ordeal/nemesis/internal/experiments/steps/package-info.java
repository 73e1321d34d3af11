/**
 * Executes the baseline and the experiments of one session, and records what they did. {@link
 * ExperimentSchedule} is the entry point. It decides no result.
 */
@NullMarked
package dev.ordeal.nemesis.internal.experiments.steps;

import org.jspecify.annotations.NullMarked;
