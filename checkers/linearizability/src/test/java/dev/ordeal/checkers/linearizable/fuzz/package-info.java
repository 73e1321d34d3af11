/**
 * Differential fuzzing of the linearizability algorithms: generators of varied random histories,
 * and tests that every algorithm agrees with brute force on them.
 */
package dev.ordeal.checkers.linearizable.fuzz;
