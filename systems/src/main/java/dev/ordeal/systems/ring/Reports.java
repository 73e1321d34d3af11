package dev.ordeal.systems.ring;

import dev.ordeal.systems.port.Bodies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the responses in which a node of a hash-ring store reports its status: its membership
 * view, the placement of keys on nodes, and the entries that it stores.
 */
final class Reports {
  private static final int MOST_SAMPLES = 100_000;

  private Reports() {}

  static Map<String, @Nullable Object> members(RingNode node) {
    RingView view = node.view();
    return Bodies.of(
        "type",
        "members_ok",
        "node",
        node.nodeHost().name(),
        "version",
        view.version(),
        "members",
        view.members(),
        "settled",
        node.settled());
  }

  /**
   * Reports the placement. With {@code sample: N}, it includes the first replica of each key from 0
   * to N - 1.
   */
  static Map<String, @Nullable Object> placement(
      RingNode node, Map<String, @Nullable Object> request) {
    RingView view = node.view();
    Placement placement = node.placement();
    Map<String, @Nullable Object> response =
        Bodies.of(
            "type",
            "placement_ok",
            "node",
            node.nodeHost().name(),
            "version",
            view.version(),
            "members",
            view.members(),
            "settled",
            node.settled(),
            "virtual-nodes",
            placement.points().isEmpty() ? 0L : (long) node.options().virtualNodes(),
            "points",
            RingNode.plain(placement.points()),
            "owned",
            RingNode.plain(placement.owned()),
            "keys",
            (long) node.store().keys().size());
    return request.containsKey("sample")
        ? Bodies.with(response, "owners", owners(placement, Bodies.number(request, "sample")))
        : response;
  }

  private static List<String> owners(Placement placement, long sample) {
    var owners = new ArrayList<String>();
    for (long key = 0; key < Math.min(sample, MOST_SAMPLES); key++) {
      owners.add(placement.replicas(Long.toString(key), 1).get(0));
    }
    return List.copyOf(owners);
  }

  /** Reports the stored entries for which the node is a replica. */
  static Map<String, @Nullable Object> holds(RingNode node) {
    Map<String, @Nullable Object> entries = new TreeMap<>();
    for (String key : node.store().keys()) {
      String held = node.held(key);
      if (held != null && node.replicas(key).contains(node.nodeHost().name())) {

        entries.put(key, held);
      }
    }
    return Bodies.of(
        "type",
        "holds_ok",
        "node",
        node.nodeHost().name(),
        "version",
        node.view().version(),
        "settled",
        node.settled(),
        "entries",
        entries,
        "roots",
        node.entropy().roots());
  }
}
