package dev.ordeal.harness.internal.packets;

import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.Traffic;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The links of a cluster in which each node has its own network namespace. Links between nodes are
 * cut by dropping packets, while clients still connect through proxies.
 */
public final class PacketLinks {
  private final Map<String, End> ends;
  private final PacketNetwork network;
  private final PacketTraffic traffic;

  /**
   * A node at the end of links.
   *
   * @param port its main port, if it has one
   * @param probe the request that probes send to that port
   */
  public record End(NetworkNamespace namespace, Optional<Integer> port, Question probe) {}

  /**
   * Creates the links.
   *
   * @param ends the nodes, by name
   * @param clients injects the faults on client links
   * @param clientTraffic observes client traffic, if that is possible
   */
  public PacketLinks(Map<String, End> ends, Network clients, Optional<Traffic> clientTraffic) {
    this.ends = Map.copyOf(ends);
    var namespaces = new HashMap<String, NetworkNamespace>();
    ends.forEach((node, end) -> namespaces.put(node, end.namespace()));
    this.network = new PacketNetwork(clients, namespaces);
    this.traffic = new PacketTraffic(clientTraffic, namespaces);
  }

  /** Returns the capability to cut links. */
  public Network network() {
    return network;
  }

  /** Returns the capability to observe which links are in use. */
  public Traffic traffic() {
    return traffic;
  }

  /**
   * Returns the capability to probe links.
   *
   * @param direct probes the nodes and the client links
   */
  public Probes probes(Probes direct) {
    return new PacketProbes(direct, ends);
  }

  /** Returns why the links can no longer be controlled, or empty if they can. */
  public Optional<String> broken() {
    return ends.values().stream()
        .flatMap(end -> end.namespace().shell().ending().stream())
        .findFirst()
        .map(how -> how + ", although Ordeal did not stop it. Run the trial again");
  }
}
