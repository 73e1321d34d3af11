/**
 * The interpreter: the event loop that executes a generator's operations on the clients and the
 * nemesis.
 *
 * <p>One thread owns the clock, the context and the generator. The same loop runs in real time,
 * where worker threads call blocking clients, and in virtual time, where a single thread does
 * everything.
 */
@NullMarked
package dev.ordeal.harness.internal.interpreter;

import org.jspecify.annotations.NullMarked;
