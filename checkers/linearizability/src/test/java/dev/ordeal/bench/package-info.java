/** Benchmarks that are run manually. Their results are in docs/project/performance.md. */
package dev.ordeal.bench;
