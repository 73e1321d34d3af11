/**
 * The data that is stored next to a run's history: the run's configuration, its result, and the
 * metrics from the nodes' logs.
 */
@NullMarked
package dev.ordeal.results.run;

import org.jspecify.annotations.NullMarked;
