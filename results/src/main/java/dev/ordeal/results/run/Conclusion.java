package dev.ordeal.results.run;

import dev.ordeal.checkers.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a run: its outcome, its verdict and the metrics from its node logs.
 *
 * @param outcome the overall outcome
 * @param verdict the checker's verdict; empty if the history was not checked
 * @param message the reason why there is no verdict, or an additional remark; may be empty
 * @param suppressed problems that did not decide the outcome, such as a failed teardown
 * @param ended the time at which the run ended
 * @param phases the phase timings that the nodes logged
 * @param figures the other metrics that the nodes logged
 * @param isBrokenChecker whether the trial ran to its end and then the checker failed
 */
public record Conclusion(
    Outcome outcome,
    Optional<Verdict> verdict,
    String message,
    List<String> suppressed,
    Instant ended,
    List<Phase> phases,
    List<Figure> figures,
    boolean isBrokenChecker) {

  /**
   * Creates a conclusion with copies of the lists.
   *
   * @throws IllegalArgumentException if the outcome is valid or invalid, and the verdict is absent
   *     or has a different outcome
   */
  public Conclusion {
    suppressed = List.copyOf(suppressed);
    phases = List.copyOf(phases);
    figures = List.copyOf(figures);
    boolean judged = outcome == Outcome.VALID || outcome == Outcome.INVALID;
    if (judged && (verdict.isEmpty() || Outcome.of(verdict.get()) != outcome)) {
      throw new IllegalArgumentException(
          "outcome "
              + outcome.word()
              + " contradicts its verdict: "
              + verdict.map(v -> Outcome.of(v).word()).orElse("there is none"));
    }
  }

  /** Returns the conclusion of a run whose history was checked. */
  public static Conclusion of(Verdict verdict, Instant ended) {
    return new Conclusion(
        Outcome.of(verdict),
        Optional.of(verdict),
        "",
        List.of(),
        ended,
        List.of(),
        List.of(),
        false);
  }

  /** Returns the conclusion of a run whose cluster could not be started. */
  public static Conclusion setupFailure(String message, Instant ended) {
    return new Conclusion(
        Outcome.SETUP_FAILURE,
        Optional.empty(),
        message,
        List.of(),
        ended,
        List.of(),
        List.of(),
        false);
  }

  /** Returns the conclusion of a run in which the harness, a client or a checker failed. */
  public static Conclusion harnessFailure(String message, Instant ended) {
    return new Conclusion(
        Outcome.HARNESS_FAILURE,
        Optional.empty(),
        message,
        List.of(),
        ended,
        List.of(),
        List.of(),
        false);
  }

  /**
   * Returns a copy of this result that records whether its harness failure was caused by the
   * checker, rather than by a client or by the harness itself.
   */
  public Conclusion withBrokenChecker(boolean broken) {
    return new Conclusion(outcome, verdict, message, suppressed, ended, phases, figures, broken);
  }

  /**
   * Returns a copy of this result with the given list of suppressed problems. These are problems
   * that did not decide the run's outcome, such as a failed teardown.
   */
  public Conclusion withSuppressed(List<String> problems) {
    return new Conclusion(
        outcome, verdict, message, problems, ended, phases, figures, isBrokenChecker);
  }

  /** Returns a copy of this conclusion with the given phase timings. */
  public Conclusion withPhases(List<Phase> measured) {
    return with(new NodeWork(measured, figures));
  }

  /** Returns a copy of this conclusion with the given phase timings and node metrics. */
  public Conclusion with(NodeWork work) {
    return new Conclusion(
        outcome,
        verdict,
        message,
        suppressed,
        ended,
        work.phases(),
        work.figures(),
        isBrokenChecker);
  }

  /**
   * Returns a copy with at most this many anomalies per verdict, and a problem that says so.
   *
   * @hidden
   */
  public Conclusion trimmed(int anomalies) {
    if (verdict.isEmpty()) {
      return this;
    }
    var problems = new java.util.ArrayList<>(suppressed);
    problems.add(
        "verdict.json keeps the first "
            + anomalies
            + " of "
            + verdict.get().anomalies().size()
            + " anomalies: recheck the run to see all");
    return new Conclusion(
        outcome,
        verdict.map(v -> trimmed(v, anomalies)),
        message,
        problems,
        ended,
        phases,
        figures,
        isBrokenChecker);
  }

  private static Verdict trimmed(Verdict verdict, int anomalies) {
    var parts = new java.util.LinkedHashMap<String, Verdict>();
    for (Map.Entry<String, Verdict> part : verdict.parts().entrySet()) {
      parts.put(part.getKey(), trimmed(part.getValue(), anomalies));
    }
    return new Verdict(
        verdict.validity(),
        verdict.anomalies().subList(0, Math.min(anomalies, verdict.anomalies().size())),
        verdict.reason(),
        verdict.evidence(),
        verdict.stats(),
        parts,
        verdict.counts());
  }
}
