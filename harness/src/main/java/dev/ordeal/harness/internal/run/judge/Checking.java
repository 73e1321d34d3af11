package dev.ordeal.harness.internal.run.judge;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.facts.internal.shared.RunFacts;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.checkers.verdict.internal.shared.Judge;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.execute.Bounded;
import dev.ordeal.harness.internal.run.execute.Execution;
import dev.ordeal.history.History;
import dev.ordeal.results.Deadlines;
import java.util.List;

/** Runs the workload's checker within its time limit, and has the run judged. */
public final class Checking {
  private Checking() {}

  /**
   * Returns the verdict of a run.
   *
   * @param nodes the nodes that clients used
   * @throws Exception whatever the checker throws
   */
  public static Verdict verdict(TrialSettings settings, Execution execution, List<String> nodes)
      throws Exception {
    History whole = execution.history();
    History history = execution.trusted().map(part -> part.in(whole)).orElse(whole);
    var facts =
        new RunFacts(
            FaultTimeline.of(history, settings.faults().kinds()),
            settings.workload().expected(),
            nodes,
            settings.recovery(),
            execution.facts());
    Verdict checked = checked(settings, facts.historyToCheck());
    if (checked == null) {
      throw new IllegalStateException("it returned null instead of a verdict");
    }
    return Judge.verdict(
        execution.trusted().map(part -> part.told(checked)).orElse(checked), facts);
  }

  private static Verdict checked(TrialSettings settings, History history) throws Exception {
    try {
      return Bounded.interruptibly(
          "the checker",
          settings.stepTimeout(),
          settings.stepTimeout().dividedBy(4),
          () -> Deadlines.in(settings.checkerTime()).judge(settings.workload().checker(), history));
    } catch (Bounded.Hang hang) {
      return Verdict.unknown(Gap.Cause.CHECK_GAVE_UP, String.valueOf(hang.getMessage()));
    }
  }
}
