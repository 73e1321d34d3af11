/**
 * Single-node in-memory stores that recover their state after a crash, from periodic checkpoints
 * and from a write-ahead log.
 */
@NullMarked
package dev.ordeal.systems.checkpoint;

import org.jspecify.annotations.NullMarked;
