package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that serve a function concurrently with other nodes, as in an active-active
 * cluster. A node is <em>active</em> for a function if its successful operations alternate with
 * those of other nodes. A standby is therefore not active, and neither is a leader that is the only
 * node to serve clients without faults. If the user has declared the standbys, exactly the other
 * nodes are active.
 */
public final class ActiveNodes {
  /** The {@linkplain #function function} of transactions that write. */
  public static final String TRANSACTION = "txn";

  private final Map<String, BitSet> byFunction = new HashMap<>();
  private final BitSet declaredActive = new BitSet();
  private final BitSet declaredStandby = new BitSet();

  /** Reads a history in which process p uses the node at p modulo {@code nodes}, which may be 0. */
  public ActiveNodes(History history, int nodes) {
    FinalHeal.in(history).ifPresent(this::declare);
    if (nodes == 0) {
      return;
    }
    var clients = ClientNodes.unnamed(nodes);
    var early = new FaultFreeService(history, clients);
    // A list of experiments begins once the system serves, and its baseline may be brief.
    if (Events.next(history, 0, RunEvent.Recovered.class) < history.size()) {
      byFunction.putAll(early.ofSeveral());
    }
    // Two nodes that serve one of these under a fault are a leader and a deposed one.
    Set<String> ofLeader = early.ofLeader();
    var faults =
        Optional.of(history)
            .filter(any -> !ofLeader.isEmpty())
            .map(all -> FaultTimeline.inferred(all).windows());
    // These describe the time since the last injection or heal.
    var lastOk = new HashMap<String, Integer>();
    var alternations = new HashMap<String, int[]>();
    for (int at = 0; at < history.size(); at++) {
      if (FaultFreeService.isFaultOrHeal(history, at)) {
        lastOk.clear();
        alternations.clear();
      } else if (history.type(at) == Op.Type.OK && Observers.isLoad(history, at)) {
        String f = function(history, at);
        long time = history.time(at);
        if (ofLeader.contains(f) && faults.orElseThrow().meet(time, time)) {
          continue;
        }
        int node = clients.indexOf(history.process(at));
        Integer before = lastOk.put(f, node);
        int[] counts = alternations.computeIfAbsent(f, any -> new int[nodes]);
        if (before != null && before != node && ++counts[node] >= Thresholds.ACTIVE_ALTERNATIONS) {
          byFunction.computeIfAbsent(f, any -> new BitSet()).set(node);
        }
      }
    }
  }

  private void declare(FinalHeal heal) {
    for (int node = 0; heal.standbys().isPresent() && node < heal.nodes().size(); node++) {
      boolean isStandby = heal.standbys().get().contains(heal.nodes().get(node));
      (isStandby ? declaredStandby : declaredActive).set(node);
    }
  }

  /** Returns whether the user has declared that the node at this index may be a standby. */
  public boolean isDeclaredStandby(int node) {
    return declaredStandby.get(node);
  }

  /**
   * Returns the function of the operation at a position. Read-only transactions count as a function
   * of their own, because a standby completes them side by side with its primary.
   */
  public static String function(History history, int at) {
    String f = history.f(at);
    if (!f.equals(TRANSACTION)) {
      return f;
    }
    int invocation = history.type(at).completes() ? history.partner(at) : at;
    return invocation < 0 ? f : function(history.get(invocation));
  }

  /** Returns the {@linkplain #function(History, int) function} of an invocation. */
  public static String function(Op invocation) {
    boolean isReadOnly =
        invocation.f().equals(TRANSACTION)
            && invocation.value() instanceof List<?> steps
            && steps.stream().allMatch(ActiveNodes::isRead);
    return isReadOnly ? "read-only " + TRANSACTION : invocation.f();
  }

  private static boolean isRead(@Nullable Object step) {
    return step instanceof List<?> parts && !parts.isEmpty() && "r".equals(parts.get(0));
  }

  /** Returns whether the node at this index is active for the {@linkplain #function function}. */
  public boolean isActive(int node, String f) {
    BitSet active = byFunction.get(f);
    return declaredActive.get(node)
        || (!declaredStandby.get(node) && active != null && active.get(node));
  }
}
