package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.NodeFault;
import dev.ordeal.checkers.NodeFault.How;
import dev.ordeal.history.History;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that at least one fault in a leader election test affected a node while it was the leader.
 * Otherwise no new election was needed, and the run did not test the guarantee.
 */
final class LeadersMet {
  private static final String GAP =
      "No fault hit a leader, so no election was needed: target the leader, or inject faults more"
          + " often.";

  /** The responses of each node, by completion time. */
  private final Map<String, TreeMap<Long, Answer>> said = new HashMap<>();

  private LeadersMet(List<Answer> answers) {
    for (Answer answer : answers) {
      Budget.spend(1);
      said.computeIfAbsent(answer.node(), any -> new TreeMap<>()).put(answer.end(), answer);
    }
  }

  /** Returns an evidence gap if faults took nodes out of service, but never a leader. */
  static Evidence evidence(History history, List<Answer> answers) {
    var met = new LeadersMet(answers);
    var faults =
        NodeFault.of(history, met.said.keySet()).stream()
            .filter(fault -> fault.how() != How.DISTURBED)
            .toList();
    return faults.isEmpty() || faults.stream().anyMatch(met::tookLeader)
        ? Evidence.none()
        : Evidence.missing(Gap.Cause.FAULT_TOO_WEAK, "leader", GAP);
  }

  /** Returns whether the node reported itself as leader in its last response before the fault. */
  private boolean tookLeader(NodeFault fault) {
    var answers = said.get(fault.node());
    var last = answers == null ? null : answers.floorEntry(fault.asked());
    return last != null && last.getValue().isClaim();
  }
}
