/** Runs the experiments of the default plan in sessions, each on a fresh stack. */
@NullMarked
package dev.ordeal.harness.internal.run.experiments;

import org.jspecify.annotations.NullMarked;
