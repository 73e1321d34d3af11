/**
 * Ready-made workloads for locks, key-value stores, transactions, queues and other services. Each
 * class documents the operations that a client must implement, and combines a generator with a
 * checker for each guarantee.
 */
@NullMarked
package dev.ordeal.workloads;

import org.jspecify.annotations.NullMarked;
