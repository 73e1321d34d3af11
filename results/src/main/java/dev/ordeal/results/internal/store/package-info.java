/** Writes, reads and merges the directories of runs. */
@NullMarked
package dev.ordeal.results.internal.store;

import org.jspecify.annotations.NullMarked;
