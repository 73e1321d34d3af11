package dev.ordeal.nemesis.explore;

import java.util.List;
import java.util.Locale;

/**
 * A class of faults that a system may claim to tolerate; see {@link FaultModel}.
 *
 * <p>One fault adds up to 2 s of latency, slows a sync by up to 1 s, or makes a clock jump by up to
 * 100 s. Overlapping faults add up.
 */
public enum FaultClass {
  /** Network partitions, also one-way ones and those between clients and nodes. */
  PARTITION,
  /** Added latency and jitter. Messages keep their order. */
  LATENCY,
  /**
   * Dropped messages in simulation; on real nodes, reset or silent connections, lost responses and
   * HTTP errors.
   */
  MESSAGE_LOSS,
  /** Messages that are delayed or held back, and overtaken by later ones. Simulation only. */
  REORDERING,
  /** Killed, stopped or redeployed processes, which restart with their disk. */
  CRASH,
  /** Suspended processes. */
  PAUSE,
  /** Crashes that lose or tear the writes that were not synced. */
  POWER_LOSS,
  /** Slow syncs. */
  SLOW_DISK,
  /** Wall clocks that jump or drift. Not in the standard model. */
  CLOCK_SKEW,
  /** Full disks and failing syncs. Not in the standard model. */
  DISK_ERROR,
  /** Nodes that restart with an empty disk. Not in the standard model. */
  DISK_LOSS,
  /** Flipped bytes on disk. Not in the standard model. */
  CORRUPTION,
  /** Nodes that leave the cluster and join it again. Not in the standard model. */
  MEMBERSHIP,
  /** Old messages that arrive again. Simulation only, and not in the standard model. */
  DUPLICATION,
  /** Those faults of {@code Plan.everything()} that belong to no other class. Real nodes only. */
  OTHER;

  /** The classes that end a node's process. */
  static final List<FaultClass> CRASHES = List.of(CRASH, POWER_LOSS);

  /** Returns whether the faults of this class affect links rather than nodes. */
  boolean isOfLinks() {
    return compareTo(REORDERING) <= 0 || this == DUPLICATION;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
