package dev.ordeal.results;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.store.StoredExperiments;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.RunSummary;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Creates the one-line summaries with which stored runs are listed. Operation counts are taken from
 * a run's verdict; its history is parsed only if the verdict has none.
 */
final class Summaries {
  private Summaries() {}

  static RunSummary of(Path folder) {
    String trial = folder.getName(folder.getNameCount() - 2).toString();
    String time = String.valueOf(folder.getFileName());
    if (!StoredRun.isRun(folder)) {
      return withoutVerdict(trial, time, "empty");
    }
    try {
      StoredRun run = StoredRun.open(folder);
      return of(trial, time, run, run.info(), run.conclusion());
    } catch (CorruptRunException unreadable) {
      return withoutVerdict(trial, time, "corrupt");
    }
  }

  private static RunSummary withoutVerdict(String trial, String time, String outcome) {
    var none = OptionalLong.empty();
    return new RunSummary(trial, time, outcome, none, none, none, Optional.empty(), "", "");
  }

  private static RunSummary of(
      String trial, String time, StoredRun run, RunInfo info, Optional<Conclusion> conclusion) {
    Optional<Verdict> verdict =
        conclusion
            .flatMap(Conclusion::verdict)
            .or(() ->
                StoredExperiments.in(run.directory())
                    .map(all -> all.judge().verdict())
                    .filter(soFar -> !soFar.anomalies().isEmpty()));
    Optional<Evidence> evidence =
        verdict.map(Verdict::evidence).filter(reported -> !reported.operations().isEmpty());
    History history = evidence.isPresent() ? History.builder().build() : run.history();
    return new RunSummary(
        trial,
        time,
        outcome(run, conclusion),
        OptionalLong.of(info.seed()),
        OptionalLong.of(
            evidence.map(Summaries::operations).orElseGet(() -> history.invocations().count())),
        OptionalLong.of(evidence.map(Summaries::faults).orElseGet(() -> faults(history, info))),
        conclusion.map(end -> Duration.between(info.started(), end.ended())),
        verdict.stream()
            .flatMap(stored -> stored.anomalies().stream())
            .findFirst()
            .map(Anomaly::name)
            .orElse(""),
        info.again());
  }

  /** Without its history a verdict is unverifiable, unless it is invalid and carries a witness. */
  private static String outcome(StoredRun run, Optional<Conclusion> conclusion) {
    boolean isProven = conclusion.filter(end -> end.outcome() == Outcome.INVALID).isPresent();
    return !isProven && run.missing().isPresent()
        ? "incomplete"
        : conclusion.map(end -> end.outcome().word()).orElse("unfinished");
  }

  private static long operations(Evidence evidence) {
    return evidence.operations().values().stream().mapToLong(Evidence.Tally::invoked).sum();
  }

  private static long faults(Evidence evidence) {
    return evidence.faults().values().stream().mapToLong(Evidence.FaultTally::applied).sum();
  }

  private static long faults(History history, RunInfo info) {
    return history.stream()
        .filter(op -> op.isNemesis() && op.type() == Op.Type.INFO)
        .filter(op -> info.faults().kinds().containsKey(op.f()))
        .count();
  }
}
