package dev.ordeal.nemesis;

import java.time.Duration;
import java.util.List;

/**
 * One round of a named plan.
 *
 * @param cycles the plan's cycles, which end with the round
 * @param start the time in its cycles at which the round starts
 * @param length its planned length
 */
record PlanRound(List<Cycle> cycles, Duration start, Duration length) {
  /**
   * Returns a section of these cycles.
   *
   * @param retries how long after the round's planned end a fault may still be injected
   */
  static PlanRound of(List<Cycle> cycles, Duration start, Duration length, Duration retries) {
    Duration end = start.plus(length).plus(retries);
    return new PlanRound(cycles.stream().map(cycle -> cycle.during(end)).toList(), start, length);
  }
}
