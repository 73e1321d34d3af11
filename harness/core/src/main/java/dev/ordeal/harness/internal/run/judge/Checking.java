package dev.ordeal.harness.internal.run.judge;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.audit.CheckerAudit;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.judge.Judge;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.execute.Bounded;
import dev.ordeal.harness.internal.run.execute.Execution;
import dev.ordeal.history.History;
import dev.ordeal.results.Deadlines;
import java.util.List;
import java.util.function.Function;

/** Runs the workload's checker within its time limit, and has the run judged. */
public final class Checking {
  private Checking() {}

  /**
   * Runs the checker once, and returns the run's verdict as a function of its recorded facts.
   *
   * @param nodes the nodes that clients used
   * @throws Exception whatever the checker throws, unless the run has a violation without it
   */
  public static Function<RecordedFacts, Verdict> judge(
      TrialSettings settings, Execution execution, List<String> nodes) throws Exception {
    History whole = execution.history();
    History history = execution.trusted().map(part -> part.in(whole)).orElse(whole);
    var timeline = settings.timeline(history);
    Function<RecordedFacts, RunFacts> facts =
        recorded ->
            new RunFacts(
                timeline, settings.workload().expected(), nodes, settings.recovery(), recorded);
    Verdict checked = checked(settings, facts.apply(execution.facts()));
    Verdict trusted = execution.trusted().map(part -> part.told(checked)).orElse(checked);
    return facts.andThen(all -> Judge.verdict(trusted, all));
  }

  /** A checker that throws does not hide a violation that the judge finds without it. */
  private static Verdict checked(TrialSettings settings, RunFacts facts) throws Exception {
    try {
      return audited(settings, facts.historyToCheck());
    } catch (RuntimeException | AssertionError thrown) {
      Verdict failed = CheckerAudit.ofFailure(thrown);
      if (Judge.verdict(failed, facts).anomalies().isEmpty()) {
        throw thrown;
      }
      return failed;
    }
  }

  private static Verdict audited(TrialSettings settings, History history) throws Exception {
    Checker checker = settings.workload().checker();
    Verdict verdict;
    try {
      verdict = bounded(settings, checker, history);
    } catch (Bounded.Hang hang) {
      return Verdict.unknown(Gap.Cause.CHECK_GAVE_UP, String.valueOf(hang.getMessage()));
    }
    if (verdict == null) {
      throw new IllegalStateException("it returned null instead of a verdict");
    } else if (!CheckerAudit.isNeeded(settings.workload().checkerName(), checker)) {
      return verdict;
    }
    // The audit has a time limit of its own, so that a slow checker does not lose its violation.
    try {
      return bounded(settings, same -> CheckerAudit.of(checker, same, verdict), history);
    } catch (Bounded.Hang _) {
      return verdict.withEvidence(CheckerAudit.outOfTime());
    }
  }

  private static Verdict bounded(TrialSettings settings, Checker checker, History history)
      throws Exception {
    return Bounded.interruptibly(
        "the checker",
        settings.stepTimeout(),
        settings.stepTimeout().dividedBy(4),
        () -> Deadlines.in(settings.checkerTime()).judge(checker, history));
  }
}
