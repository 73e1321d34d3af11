/** Detects isolation anomalies in register transactions by tracing each read to its writer. */
@NullMarked
package dev.ordeal.checkers.transactions.internal.registers;

import org.jspecify.annotations.NullMarked;
