/**
 * Counters that tolerate the loss of nodes. {@code counter-broadcast} (buggy) sends every change to
 * each responsive replica. {@code counter-replicated} (correct) orders the changes in a replicated
 * log.
 */
@NullMarked
package dev.ordeal.systems.counter;

import org.jspecify.annotations.NullMarked;
