package dev.ordeal.harness.cluster.running;

import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The configuration of a {@link RunningBackend}.
 *
 * @param addresses the address of each node; empty if the nodes are in this JVM
 * @param ways the user's actions for each supported kind of fault
 */
record RunningSettings(NodeSettings nodes, List<Supplier<String>> addresses, Map<Deed, Way> ways) {

  /** The action that injects a fault into a node, and the action that heals it. */
  record Way(NodeAction there, NodeAction back) {}

  RunningSettings {
    addresses = List.copyOf(addresses);
    ways = Map.copyOf(ways);
  }

  static RunningSettings of(int nodes, List<Supplier<String>> addresses) {
    return new RunningSettings(NodeSettings.of(nodes, Duration.ofSeconds(10)), addresses, Map.of());
  }

  boolean isInThisJvm() {
    return addresses.isEmpty();
  }

  RunningSettings with(Deed deed, NodeAction there, NodeAction back) {
    var more = new EnumMap<Deed, Way>(Deed.class);
    more.putAll(ways);
    more.put(deed, new Way(there, back));
    return new RunningSettings(nodes, addresses, more);
  }

  RunningSettings with(NodeSettings nodes) {
    return new RunningSettings(nodes, addresses, ways);
  }
}
