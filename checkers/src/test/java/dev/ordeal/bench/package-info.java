/** Benchmarks that are run manually. Their results are in docs/performance.md. */
package dev.ordeal.bench;
