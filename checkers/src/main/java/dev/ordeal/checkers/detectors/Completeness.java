package dev.ordeal.checkers.detectors;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.NodeFault;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.timeline.internal.shared.LateMessages;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks a failure detector for strong completeness with a time bound: every crashed node must be
 * suspected by all other nodes.
 *
 * @param within the time bound in nanoseconds
 */
record Completeness(long within) {

  Verdict judge(Observations seen) {
    long judged = 0;
    var findings = new Findings();
    var stale = LateMessages.in(seen.history());
    for (NodeFault death : seen.deaths()) {
      for (Answer answer :
          seen.answers().keySet().stream()
              .flatMap(node -> late(seen, node, death, stale))
              .toList()) {
        judged++;
        if (!answer.suspects(death.node())) {
          findings.add(
              List.of(answer.node(), death), "never-suspected", () -> anomaly(death, answer));
        }
      }
    }
    if (!findings.isEmpty()) {
      return findings.verdict();
    }
    return judged == 0
        ? Verdict.unknown(
            Gap.Cause.NOTHING_TO_CHECK,
            ("no node was down for more than %s s while other nodes responded: kill nodes for"
                    + " longer")
                .formatted(within / 1e9))
        : Verdict.valid().withStats(Map.of("deaths", (long) seen.deaths().size()));
  }

  /**
   * Returns a node's responses after its time bound had passed, while the other node was still
   * down.
   */
  private Stream<Answer> late(Observations seen, String node, NodeFault death, LateMessages stale) {
    var absences = seen.absences(node);
    return node.equals(death.node())
        ? Stream.empty()
        : seen.answers().getOrDefault(node, List.of()).stream()
            .filter(
                answer ->
                    answer.begin() - within
                        > Observations.watchesSince(absences, death, answer.end()))
            .filter(answer -> answer.end() < death.healing())
            .filter(
                answer -> answer.begin() - within > stale.until(node, death.done(), answer.end()));
  }

  private static Anomaly anomaly(NodeFault death, Answer answer) {
    String because =
        "%s does not suspect %s, which has been down for %.3f s"
            .formatted(answer.node(), death.node(), (answer.begin() - death.done()) / 1e9);
    return Anomaly.of("never-suspected", because, death.injection(), answer.asked(), answer.told());
  }
}
