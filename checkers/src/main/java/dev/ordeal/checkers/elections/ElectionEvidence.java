package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.shared.FinalHeal;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Checks that a leader election test polled every node, and that an election followed a fault. */
final class ElectionEvidence {
  private ElectionEvidence() {}

  /** Returns the evidence that a history lacks. A history without faults needs no election. */
  static Evidence of(History history, List<Answer> answers, List<AppliedFault> faults) {
    if (FinalHeal.in(history).filter(heal -> heal.nodes().isEmpty()).isPresent()) {
      return Evidence.missing(
          Gap.Cause.NODE_UNUSED,
          "",
          "There are fewer clients than nodes, so a second leader may have gone unseen: raise"
              + " .concurrency(...) to at least the number of nodes.");
    }
    return faults.isEmpty() || hasElection(answers, faults)
        ? Evidence.none()
        : Evidence.missing(
            Gap.Cause.FAULT_TOO_WEAK,
            "leader",
            "No election followed a fault: stop or isolate the leader for longer than its election"
                + " timeout.");
  }

  /**
   * Returns whether the leader or the term changed after the first fault. Without terms, a node is
   * also elected again if it leads after a crash, or after it has denied leading.
   */
  private static boolean hasElection(List<Answer> answers, List<AppliedFault> faults) {
    var offices = Office.possible(answers, faults.stream().filter(AppliedFault::isCrash).toList());
    return IntStream.range(1, offices.size())
        .anyMatch(
            at -> {
              Answer earlier = offices.get(at - 1).first();
              Answer next = offices.get(at).first();
              return next.end() > faults.get(0).began().time()
                  && (next.term() == null
                      || !Objects.equals(next.term(), earlier.term())
                      || !next.node().equals(earlier.node()));
            });
  }
}
