package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.links.LinkMesh;
import dev.ordeal.harness.internal.packets.NetworkNamespace;
import dev.ordeal.harness.internal.packets.PacketNetwork;
import dev.ordeal.harness.internal.packets.PacketProbes;
import dev.ordeal.harness.internal.packets.PacketTraffic;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The network of a cluster of child processes in which each node has its own IP address. Links
 * between nodes are cut by dropping packets, while clients still connect through proxies.
 */
final class PacketLinks {
  private final NodeNetwork own;
  private final PacketNetwork network;
  private final PacketTraffic traffic;

  PacketLinks(NodeNetwork own, List<String> names, LinkMesh clients) {
    this.own = own;
    this.network = new PacketNetwork(clients, this::namespace, this::address);
    this.traffic =
        new PacketTraffic(names, clients.traffic(Set::of), this::namespace, this::address);
  }

  private Optional<NetworkNamespace> namespace(String node) {
    return Optional.of(own.namespace(node));
  }

  private Optional<String> address(String node) {
    return Optional.of(own.address(node));
  }

  Network network() {
    return network;
  }

  Traffic traffic() {
    return traffic;
  }

  Probes probes(Question question, Probes ofClients, Function<String, HostPort> homes) {
    return new PacketProbes(
        question, ofClients, this::namespace, name -> Optional.of(homes.apply(name)));
  }
}
