/**
 * Probes that confirm that a fault took effect on links, nodes, disks, clocks, JVMs or membership.
 * {@code FaultTallies} in the checkers module reports the kinds of fault that were never confirmed
 * in a run.
 */
@NullMarked
package dev.ordeal.nemesis.internal.evidence;

import org.jspecify.annotations.NullMarked;
