/** The JSON files of a run. */
@NullMarked
package dev.ordeal.results.run.internal;

import org.jspecify.annotations.NullMarked;
