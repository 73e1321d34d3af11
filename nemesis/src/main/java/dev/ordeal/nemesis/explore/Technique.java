package dev.ordeal.nemesis.explore;

import java.util.Set;
import java.util.function.LongSupplier;

/**
 * A part of the search that can be switched off, to measure what it contributes.
 *
 * @hidden
 */
public enum Technique {
  /** Each run has its own few faults, rates, durations and load. */
  SWARM,
  /** Faults are triggered by events, and select messages by their type. */
  EVENTS;

  /** Returns an exploration that uses only these techniques, with its budgets on this clock. */
  public static Exploration only(Set<Technique> used, Exploration exploration, LongSupplier nanos) {
    return exploration.measured(used, nanos);
  }
}
