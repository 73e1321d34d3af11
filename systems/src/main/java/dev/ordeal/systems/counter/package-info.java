/**
 * Counters that tolerate the loss of nodes. {@code counter-broadcast} (buggy) sends every change to
 * each responsive replica. {@code counter-replicated} (correct) orders the changes in a replicated
 * log.
 *
 * <p>In {@code counter-broadcast} ({@code Broadcast}), each node decides by itself which other
 * nodes are replicas, so both sides of a network partition count independently. An addition is
 * acknowledged when every replica has responded or timed out, and a retried request is counted
 * again.
 *
 * <p>{@code counter-replicated} acknowledges an addition when it is durable on a majority, and the
 * minority side of a partition rejects requests. It supports all requests of the package {@code
 * raft}, whose sessions make a retried addition count once.
 *
 * <p>The request {@code add {key, amount}} returns {@code add_ok}, and a negative amount subtracts.
 * {@code read {key}} returns {@code read_ok {value}}, where the value is null or 0 if nothing has
 * been added.
 */
@NullMarked
package dev.ordeal.systems.counter;

import org.jspecify.annotations.NullMarked;
