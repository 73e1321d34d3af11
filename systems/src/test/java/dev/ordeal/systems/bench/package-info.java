/** Benchmarks of simulated trials, fault healing, crash recovery and write throughput. */
@NullMarked
package dev.ordeal.systems.bench;

import org.jspecify.annotations.NullMarked;
