package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.RunEvent.RunControl;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.history.History;
import dev.ordeal.results.run.internal.JudgedPart;
import java.util.Optional;

/**
 * What happened when the workload and the faults ran on a cluster.
 *
 * @param facts what was recorded beside the history
 * @param trusted the part of the history that can be checked, if a machine was lost
 * @param error the failure of the test itself that aborted the run, if any
 * @param areCrashesRecorded whether the history has every crash of a node
 * @param controlRequest the event that would request a control, with data for the checker
 */
public record Execution(
    History history,
    RecordedFacts facts,
    Optional<JudgedPart> trusted,
    Optional<Throwable> error,
    boolean areCrashesRecorded,
    RunControl controlRequest) {
  /** Returns a copy with other facts. */
  public Execution with(RecordedFacts newFacts) {
    return new Execution(history, newFacts, trusted, error, areCrashesRecorded, controlRequest);
  }

  /** Returns a copy with a longer history. */
  public Execution with(History longer) {
    return new Execution(longer, facts, trusted, error, areCrashesRecorded, controlRequest);
  }
}
