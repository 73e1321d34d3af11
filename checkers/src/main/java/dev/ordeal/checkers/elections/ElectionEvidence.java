package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.shared.FinalHeal;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Checks that a leader election test polled every node, and that its faults forced an election. */
final class ElectionEvidence {
  private ElectionEvidence() {}

  /** Returns the evidence that a history lacks. A history without faults needs no election. */
  static Evidence of(History history, List<Answer> answers) {
    if (FinalHeal.in(history).filter(heal -> heal.nodes().isEmpty()).isPresent()) {
      return Evidence.missing(
          Gap.Cause.NODE_UNUSED,
          "",
          "There are fewer clients than nodes, so a second leader may have gone unseen: raise"
              + " .concurrency(...) to at least the number of nodes.");
    }
    var faults = FaultTimeline.inferred(history).faults();
    return faults.isEmpty() || hasElectionAfter(faults.get(0).began().time(), answers)
        ? Evidence.none()
        : Evidence.missing(
            Gap.Cause.FAULT_TOO_WEAK,
            "leader",
            "No fault forced an election: stop or isolate the leader for longer than its election"
                + " timeout.");
  }

  /** Returns whether the leader or the term changed after a time. */
  private static boolean hasElectionAfter(long time, List<Answer> answers) {
    var claims = answers.stream().filter(Answer::isClaim).toList();
    return IntStream.range(1, claims.size())
        .filter(at -> claims.get(at).end() > time)
        .anyMatch(
            at ->
                !claims.get(at).node().equals(claims.get(at - 1).node())
                    || !Objects.equals(claims.get(at).term(), claims.get(at - 1).term()));
  }
}
