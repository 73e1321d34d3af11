/**
 * Detects isolation anomalies in list-append transactions from the order of the elements that were
 * read.
 */
@NullMarked
package dev.ordeal.checkers.transactions.internal.lists;

import org.jspecify.annotations.NullMarked;
