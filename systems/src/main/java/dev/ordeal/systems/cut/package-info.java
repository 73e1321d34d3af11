/**
 * Distributed checkpoints of a bank that has a branch on each node, with money in flight between
 * the branches. The correct variant uses the Chandy-Lamport snapshot algorithm.
 *
 * <p>{@code checkpoint-parts} (buggy, {@code PartsCheckpoint}) misses money in flight or counts it
 * twice. {@code checkpoint-cut} (correct, {@code CutCheckpoint}) follows Chandy and Lamport, 1985:
 * a branch saves its accounts when it receives the first marker, and no message that was sent after
 * a marker overtakes it. Messages between branches are durable before they are sent, and are
 * delivered exactly once and in order.
 *
 * <p>The only request is {@code txn}, as described in the package {@code transaction}. A
 * transaction can open accounts ({@code w}), read them ({@code r}), or transfer money (two {@code
 * add} operations that sum to 0). Each read makes all branches take a checkpoint, whose duration is
 * the phase {@code checkpoint-save}. While a branch is down, reads fail. In the correct variant,
 * transfers between the other branches continue.
 */
@NullMarked
package dev.ordeal.systems.cut;

import org.jspecify.annotations.NullMarked;
