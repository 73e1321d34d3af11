/** Runs of experiments, as they are read for texts, reports and merges. */
@NullMarked
package dev.ordeal.results.internal.experiments;

import org.jspecify.annotations.NullMarked;
