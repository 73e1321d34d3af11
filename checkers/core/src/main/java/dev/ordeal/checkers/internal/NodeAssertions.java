package dev.ordeal.checkers.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.FailedAssertion;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.Notation;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Reports the assertions of simulated nodes. A false {@code always} or invariant is an anomaly. A
 * {@code sometimes} that never held is a note.
 */
public final class NodeAssertions {
  private static final int MOST_NAMES = 10;

  private NodeAssertions() {}

  /** Returns the anomalies and notes about the recorded assertions. */
  public static Verdict check(RunFacts facts) {
    History history = facts.history();
    var anomalies = FailedAssertion.in(history).stream().map(NodeAssertions::anomaly).toList();
    var checked = Verdict.of(anomalies);
    var names = FailedAssertion.notCovered(history);
    return names.isEmpty()
        ? checked
        : checked.withEvidence(Evidence.noting(Evidence.NoteKind.UNTESTED, List.of(note(names))));
  }

  private static Anomaly anomaly(FailedAssertion.Reported reported) {
    var failure = reported.failure();
    String moment = Notation.moment(reported.time());
    String because =
        failure.isInvariant()
            ? "the invariant \"%s\" (%s) was false at %s, after an event on %s"
                .formatted(failure.name(), failure.site(), moment, failure.node())
            : "the assertion \"%s\" (%s) was false on %s at %s"
                .formatted(failure.name(), failure.site(), failure.node(), moment);
    return Anomaly.of(FailedAssertion.ANOMALY, because, reported.report());
  }

  private static String note(List<String> names) {
    return "not covered: "
        + names.stream()
            .limit(MOST_NAMES)
            .map(name -> '"' + name + '"')
            .collect(Collectors.joining(", "))
        + (names.size() > MOST_NAMES ? " and " + (names.size() - MOST_NAMES) + " more" : "")
        + " never held in this run.";
  }
}
