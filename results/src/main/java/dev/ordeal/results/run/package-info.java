/**
 * The data stored with a run's history: its setup, its conclusion and the metrics from node logs.
 */
@NullMarked
package dev.ordeal.results.run;

import org.jspecify.annotations.NullMarked;
