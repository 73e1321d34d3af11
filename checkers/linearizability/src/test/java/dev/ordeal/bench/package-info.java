/**
 * Benchmarks that are run manually. Their results are in docs/project/performance.md and
 * checkers/README.md.
 */
package dev.ordeal.bench;
