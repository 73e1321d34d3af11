package dev.ordeal.results.internal.recheck;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.history.History;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.store.StoredExperiments;
import dev.ordeal.results.report.internal.ExperimentText;
import dev.ordeal.results.report.internal.VerdictText;
import dev.ordeal.results.run.Conclusion;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** The new conclusion of a stored run, and those of its sessions if it has any. */
public final class RunRecheck {
  private final BiFunction<StoredRun, History, Verdict> check;
  private final Map<StoredRun, Conclusion> sessions = new LinkedHashMap<>();
  private final Conclusion conclusion;
  private final String text;
  private final List<ExperimentResult> rows;

  /**
   * Rechecks a run.
   *
   * @param check returns the verdict of a run without sessions, or of one session
   */
  public RunRecheck(StoredRun run, History history, BiFunction<StoredRun, History, Verdict> check) {
    this.check = check;
    var experiments = StoredExperiments.in(run.directory());
    if (experiments.isPresent()) {
      ExperimentJudge judge = experiments.get().judge(this::ofSession);
      rows = List.copyOf(judge.rows());
      conclusion = concluded(run, Recheck.ofExperiments(run, judge));
      text =
          ExperimentText.render(experiments.get().view(run.info(), judge, Optional.of(conclusion)));
    } else {
      rows = List.of();
      conclusion = concluded(run, check.apply(run, history));
      text = VerdictText.render(run.info(), history, conclusion, run.directory());
    }
  }

  /**
   * Rechecks a session. One that was cut short can prove a violation, but its lack of evidence says
   * nothing about the experiments that had passed.
   */
  private Optional<Verdict> ofSession(StoredRun session) {
    Verdict verdict = check.apply(session, session.history());
    boolean hasEnded =
        session
            .conclusion()
            .filter(end -> end.verdict().isPresent() || end.isBrokenChecker())
            .isPresent();
    if (!hasEnded && verdict.anomalies().isEmpty()) {
      return Optional.empty();
    }
    sessions.put(session, concluded(session, verdict));
    return Optional.of(verdict);
  }

  private static Conclusion concluded(StoredRun run, Verdict verdict) {
    Optional<Conclusion> stored = run.conclusion();
    return Conclusion.of(verdict, stored.map(Conclusion::ended).orElseGet(Instant::now))
        .withSuppressed(stored.map(Conclusion::suppressed).orElse(List.of()))
        .with(run.work());
  }

  public Conclusion conclusion() {
    return conclusion;
  }

  public Map<StoredRun, Conclusion> sessions() {
    return sessions;
  }

  /** Returns the result of each experiment; empty unless the run is a list. */
  public List<ExperimentResult> experiments() {
    return rows;
  }

  /** Returns the verdict text. */
  public String text() {
    return text;
  }
}
