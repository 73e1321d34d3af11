package dev.ordeal.harness.internal.packets;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.internal.InParallel;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Probes each link from the address of its source node. */
final class PacketProbes implements Probes {
  private final Probes direct;
  private final Map<String, PacketLinks.End> ends;

  PacketProbes(Probes direct, Map<String, PacketLinks.End> ends) {
    this.direct = direct;
    this.ends = ends;
  }

  @Override
  public Reply node(Node node) {
    return direct.node(node);
  }

  @Override
  public Reply node(Node node, Duration timeout) {
    return direct.node(node, timeout);
  }

  @Override
  public void prepare(Collection<Node> nodes) {
    direct.prepare(nodes);
  }

  @Override
  public boolean reachesDirectly(Node node) {
    return direct.reachesDirectly(node);
  }

  /** Only client links can be a problem: with dropped packets, even connecting fails visibly. */
  @Override
  public Optional<String> objection(Collection<Link> links, Disturbance disturbance) {
    return direct.objection(ofClients(links), disturbance);
  }

  private static List<Link> ofClients(Collection<Link> links) {
    return links.stream().filter(link -> link.from().equals(Network.CLIENTS)).toList();
  }

  @Override
  public Map<Link, Reply> links(Collection<Link> links, int bytes, Duration maxWait) {
    var replies = new ConcurrentHashMap<>(direct.links(ofClients(links), bytes, maxWait));
    var others = links.stream().filter(link -> !link.from().equals(Network.CLIENTS)).toList();
    InParallel.run(
        "probing",
        others,
        link -> sendProbe(link, maxWait).ifPresent(reply -> replies.put(link, reply)));
    return replies.entrySet().stream()
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private Optional<Reply> sendProbe(Link link, Duration timeout) {
    var from = ends.get(link.from());
    var to = ends.get(link.to());
    return from == null || to == null || to.port().isEmpty()
        ? Optional.empty()
        : ShellProbe.send(
            from.filter().shell(),
            new HostPort(to.filter().address(), to.port().get()),
            to.probe(),
            timeout);
  }
}
