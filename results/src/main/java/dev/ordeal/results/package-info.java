/**
 * Stores and reads runs. {@link dev.ordeal.results.RunStore} manages the run directories, and
 * {@link dev.ordeal.results.Journal} records a history so that it survives a kill of the JVM.
 */
@NullMarked
package dev.ordeal.results;

import org.jspecify.annotations.NullMarked;
