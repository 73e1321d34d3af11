package dev.ordeal.workloads.internal;

import dev.ordeal.harness.internal.phases.Rereadable;
import dev.ordeal.history.History;

/**
 * A final generator that polls for a goal, and can also check the data between two faults.
 *
 * @param whole the final phase
 * @param reads those of a check
 */
public record Repeatable(Goal.Factory whole, Goal.Factory reads, boolean consumes)
    implements Goal.Factory, Rereadable {
  @Override
  public Goal create(History history, Schedule schedule) {
    return whole.create(history, schedule);
  }
}
