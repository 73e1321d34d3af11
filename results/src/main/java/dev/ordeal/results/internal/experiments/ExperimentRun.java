package dev.ordeal.results.internal.experiments;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.checkers.internal.judge.Untested;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.results.run.RunInfo;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * A run of experiments, as its texts and reports need it.
 *
 * @param conclusion empty if the run was killed or is still running
 * @param damage what has become of a file on which the conclusion rests
 * @param sessions reads a session by its number, anew at each call
 * @param facts reads those of all sessions
 */
public record ExperimentRun(
    RunInfo info,
    ExperimentJudge judge,
    Optional<Conclusion> conclusion,
    Optional<String> damage,
    Path directory,
    IntFunction<SessionRun> sessions,
    Supplier<List<RecordedFacts>> facts) {

  /** Returns what the list has not tested, or nothing if that is unknown. */
  public List<Untested.Entry> untested() {
    if (!isMeasured()) {
      return List.of();
    }
    var share = new Untested.Share(judge.log(), judge.rows(), verdict().evidence(), facts.get());
    return Untested.in(List.of(share));
  }

  /** Returns false if a session has run experiments, but has not recorded its statistics. */
  public boolean isMeasured() {
    return judge.log().sessions().stream()
        .noneMatch(one -> one.hasSteps() && judge.verdict(one).isEmpty());
  }

  /** Returns the stored verdict, or else that of the sessions that have ended. */
  public Verdict verdict() {
    return conclusion.flatMap(Conclusion::verdict).orElseGet(judge::verdict);
  }

  /** Returns the outcome as a listing names it. Only a violation survives damage. */
  public String outcome() {
    return conclusion
        .map(Conclusion::outcome)
        .map(one -> damage.isPresent() && one != Outcome.INVALID ? "incomplete" : one.word())
        .orElse("unfinished");
  }
}
