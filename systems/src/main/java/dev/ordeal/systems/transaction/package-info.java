/**
 * Multi-key transactions: their request format and their execution.
 *
 * <p>The request is {@code txn {ops: [[f, key, value], ...]}}, whose operations ({@code TxnOp})
 * execute in order. The response {@code txn_ok {ops}} has the same operations with the values read.
 * A key that was never written reads as null, and counts as 0 in an {@code add}.
 */
@NullMarked
package dev.ordeal.systems.transaction;

import org.jspecify.annotations.NullMarked;
