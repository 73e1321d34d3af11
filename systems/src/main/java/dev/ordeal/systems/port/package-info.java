/**
 * The interface between a system under test and its environment: messages, timers, storage, clocks
 * and randomness. A program that uses only this interface runs unchanged in a real JVM and in the
 * deterministic simulation.
 */
@NullMarked
package dev.ordeal.systems.port;

import org.jspecify.annotations.NullMarked;
