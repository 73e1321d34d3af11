package dev.ordeal.checkers;

import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * What a fault did to one node, as the nemesis told it. Times are nanoseconds since the trial
 * began; what nobody healed lasts until {@link Long#MAX_VALUE}.
 *
 * @param how what became of the node
 * @param asked when the fault was asked for: before that the node was well
 * @param done when it was in force for certain
 * @param healing when its healing began, until which it was in force for certain
 * @param healed when it was healed for certain
 * @param injection the op that reported it
 */
public record NodeFault(
    String node, How how, long asked, long done, long healing, long healed, Op injection) {

  /** What becomes of a node. */
  public enum How {
    /** It does not run, and nobody but the nemesis starts it again. */
    DOWN,
    /** It runs, and does nothing. */
    STILL,
    /** It does not hear most others, or they do not hear it. */
    CUT_OFF,
    /** Something else: it starts by itself, its disk fails, it is slow. */
    DISTURBED
  }

  private static final Map<String, How> BY_KIND =
      Map.of(
          "kill", How.DOWN,
          "stop", How.DOWN,
          "power-loss", How.DOWN,
          "torn-write", How.DOWN,
          "lose-disk", How.DOWN,
          "pause", How.STILL,
          "stall", How.STILL,
          "partition", How.CUT_OFF);

  /**
   * What the faults of a history did to these nodes, in the order in which they began. A fault that
   * names no node did nothing to a single one.
   */
  public static List<NodeFault> of(History history, Collection<String> nodes) {
    var faults = new ArrayList<NodeFault>();
    for (AppliedFault fault : FaultTimeline.inferred(history).faults()) {
      for (String node : nodes) {
        if (fault.targets().hit(node, nodes.size())) {
          faults.add(of(fault, node));
        }
      }
    }
    return faults;
  }

  private static NodeFault of(AppliedFault fault, String node) {
    return new NodeFault(
        node,
        BY_KIND.getOrDefault(fault.kind(), How.DISTURBED),
        fault.began().time(),
        fault.applied().time(),
        fault.healing().time(),
        fault.healed().time(),
        fault.injection());
  }

  /** Whether something that lasted from here to there may have met it. */
  public boolean meets(long from, long to) {
    return asked <= to && healed >= from;
  }
}
