package dev.ordeal.checkers.internal.events;

import dev.ordeal.history.Op;
import java.util.Map;
import java.util.Optional;

/** Recognises the operations of the election workloads, for a plan that must find the leader. */
public final class LeaderPolls {
  private static final String LEADER = "leader";
  private static final String NODE = "node";

  private LeaderPolls() {}

  /** Returns whether an op is a node's report of its leader. */
  public static boolean isResult(Op op) {
    return op.type() == Op.Type.OK
        && op.f().equals(LEADER)
        && op.value() instanceof Map<?, ?> report
        && report.containsKey(NODE);
  }

  /** Returns the node that reports itself as leader in an op, if one does. */
  public static Optional<String> claimant(Op op) {
    return isResult(op)
            && op.value() instanceof Map<?, ?> report
            && report.get(NODE) instanceof String node
            && node.equals(report.get(LEADER))
        ? Optional.of(node)
        : Optional.empty();
  }
}
