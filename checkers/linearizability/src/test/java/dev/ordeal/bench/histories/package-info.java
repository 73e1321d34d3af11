/**
 * Seeded generators of random histories of any size for benchmarks. They simulate always-busy
 * clients of one object.
 */
@NullMarked
package dev.ordeal.bench.histories;

import org.jspecify.annotations.NullMarked;
