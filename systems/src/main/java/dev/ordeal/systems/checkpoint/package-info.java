/**
 * Single-node in-memory stores that recover their state after a crash, from periodic checkpoints
 * and from a write-ahead log.
 *
 * <p>{@code checkpoint-overwritten} (buggy, {@code OverwrittenCheckpoint}) acknowledges a
 * transaction when it has executed in memory, so a crash can roll back a value that a client has
 * read. {@code checkpoint-log} (correct, {@code LoggedCheckpoint}) acknowledges it when it is
 * durable in the log.
 *
 * <p>The only request is {@code txn}, as described in the package {@code transaction}. Any node
 * accepts it, and forwards it to the first node. The phase {@code checkpoint-save} is the duration
 * of a checkpoint.
 */
@NullMarked
package dev.ordeal.systems.checkpoint;

import org.jspecify.annotations.NullMarked;
