package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.LogReport;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.DamagedNodes;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reports the log lines that a trial forbids, and the logs that could not be searched in full. The
 * line of a node whose files were damaged is only a note, because a panic is a common way to refuse
 * to start.
 */
public final class LogRule {
  private LogRule() {}

  /** Returns the anomalies, obligations and findings about the logs. */
  public static Verdict check(RunFacts facts) {
    var damaged = DamagedNodes.in(facts.timeline());
    var anomalies = new ArrayList<Anomaly>();
    Evidence evidence = Evidence.none();
    for (var report : LogReport.in(facts.history())) {
      for (LogReport.Match match : report.event().matches()) {
        long time = time(match, report.op());
        var damage = damaged.causeBefore(match.node(), time);
        if (damage.isEmpty()) {
          anomalies.add(anomaly(match, report.op()));
        } else {
          String note =
              "%s, which is allowed after the %s: %s"
                  .formatted(summary(match, time), damage.get().kind(), match.line());
          evidence = evidence.and(Evidence.noting(NoteKind.CRASH, List.of(note)));
        }
      }
      evidence =
          report.event().searches().stream().map(LogRule::coverage).reduce(evidence, Evidence::and);
    }
    return Verdict.of(anomalies).withEvidence(evidence);
  }

  /** Returns when the line of an anomaly was printed, which is earlier than its witness. */
  public static Optional<Long> timeOf(Anomaly anomaly) {
    return anomaly.witness().stream()
        .filter(any -> anomaly.name().equals(LogReport.ANOMALY))
        .flatMap(op ->
            LogReport.of(op).matches().stream()
                .filter(match -> anomaly(match, op).because().equals(anomaly.because()))
                .map(match -> Math.max(0, time(match, op))))
        .findFirst();
  }

  private static long time(LogReport.Match match, Op report) {
    return report.time() - match.ago().toNanos();
  }

  private static Anomaly anomaly(LogReport.Match match, Op report) {
    String because = "%s:\n| %s".formatted(summary(match, time(match, report)), match.line());
    return Anomaly.of(LogReport.ANOMALY, because, report);
  }

  private static String summary(LogReport.Match match, long time) {
    return "%s logged %s /%s/%s"
        .formatted(
            match.node(),
            match.count() == 1 ? "a line that matches" : match.count() + " lines that match",
            match.pattern(),
            (match.count() == 1 ? " " : ", the first ")
                + (Duration.ofNanos(time).toMillis() <= 0
                    ? "at its start"
                    : "at " + Notation.moment(time)));
  }

  private static Evidence coverage(LogReport.Search search) {
    String log = search.node() + ".log";
    var searched = Obligation.open(Obligation.Kind.CHECK, log);
    if (!search.problem().isEmpty()) {
      String text =
          "The log of %s may have a forbidden line: %s.".formatted(search.node(), search.problem());
      return search.isRequired()
          ? Evidence.missing(Gap.Cause.LOG_INCOMPLETE, log, text)
          : Evidence.noting(NoteKind.UNTESTED, List.of(text));
    } else if (search.lines() == 0) {
      String text =
          "%s printed nothing, so it has no forbidden line. Ordeal does not search the log files"
              + " that a node writes itself.";
      return Evidence.noting(NoteKind.LIMITATION, List.of(text.formatted(search.node())));
    }
    return Evidence.of(List.of(searched.met("none of its lines is missing from the search")));
  }
}
