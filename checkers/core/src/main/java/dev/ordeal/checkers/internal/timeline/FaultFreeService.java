package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which nodes served and rejected each function before the first fault. */
final class FaultFreeService {
  private final Map<String, BitSet> servers = new HashMap<>();

  /** For each function, the node of each error or rejection. */
  private final Map<String, List<Integer>> rejections = new HashMap<>();

  FaultFreeService(History history, ClientNodes clients) {
    for (int at = 0; at < history.size() && !isFaultOrHeal(history, at); at++) {
      if (history.type(at).completes() && Observers.isLoad(history, at)) {
        String f = ActiveNodes.function(history, at);
        int node = clients.indexOf(history.process(at));
        FailureCause cause = history.cause(at);
        if (history.type(at) == Op.Type.OK) {
          servers.computeIfAbsent(f, any -> new BitSet()).set(node);
        } else if (cause != null && cause.isResponse()) {
          rejections.computeIfAbsent(f, any -> new ArrayList<>()).add(node);
        }
      }
    }
  }

  static boolean isFaultOrHeal(History history, int at) {
    return history.process(at) == Op.NEMESIS && !EventCodec.isMark(history.f(at));
  }

  /** Returns the functions that one node served, while others kept rejecting them. */
  Set<String> ofLeader() {
    var found = new HashSet<String>();
    servers.forEach((f, nodes) -> {
      var others = rejections.getOrDefault(f, List.of()).stream().filter(one -> !nodes.get(one));
      if (nodes.cardinality() == 1 && others.count() >= Thresholds.ACTIVE_ALTERNATIONS) {
        found.add(f);
      }
    });
    return found;
  }

  /** Returns the nodes of each function that several served, and none rejected. */
  Map<String, BitSet> ofSeveral() {
    var found = new HashMap<>(servers);
    found
        .entrySet()
        .removeIf(one -> one.getValue().cardinality() < 2 || rejections.containsKey(one.getKey()));
    return found;
  }
}
