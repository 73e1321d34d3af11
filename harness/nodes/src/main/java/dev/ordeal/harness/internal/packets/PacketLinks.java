package dev.ordeal.harness.internal.packets;

import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.Traffic;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The links of a cluster whose nodes connect to each other directly. Links between nodes are cut by
 * dropping packets, while clients still connect through proxies.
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
  public record End(PacketFilter filter, Optional<Integer> port, Question probe) {}

  /**
   * Creates the links.
   *
   * @param ends the nodes, by name
   * @param clients injects the faults on client links
   * @param clientTraffic observes client traffic, if that is possible
   */
  public PacketLinks(Map<String, End> ends, Network clients, Optional<Traffic> clientTraffic) {
    this.ends = Map.copyOf(ends);
    var filters = new HashMap<String, PacketFilter>();
    ends.forEach((node, end) -> filters.put(node, end.filter()));
    this.network = new PacketNetwork(clients, filters);
    this.traffic = new PacketTraffic(clientTraffic, filters);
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
        .flatMap(end -> end.filter().shell().ending().stream())
        .findFirst()
        .map(how -> how + ", although Ordeal did not stop it. Run the trial again");
  }
}
