/**
 * Distributed checkpoints of a bank that has a branch on each node, with money in flight between
 * the branches. The correct variant uses the Chandy-Lamport snapshot algorithm.
 */
@NullMarked
package dev.ordeal.systems.cut;

import org.jspecify.annotations.NullMarked;
