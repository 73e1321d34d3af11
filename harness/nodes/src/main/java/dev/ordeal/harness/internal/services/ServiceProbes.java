package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.internal.links.TcpProbes;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** Probes each node in the way that its service has specified. */
final class ServiceProbes implements Probes {
  private final ClusterParts parts;
  private final TcpProbes tcp;

  private ServiceProbes(ClusterParts parts) {
    this.parts = parts;
    var topology = parts.topology();
    this.tcp =
        TcpProbes.byNode(
            node -> topology.of(node).nodes().probe(),
            node -> parts.host(node).mayBeRelayed(node),
            parts.wiring()::probeEntrance,
            node -> parts.visit(node.name()).probedAddress(node),
            parts.wiring()::probesComeFrom);
  }

  /** Returns the probes of a cluster, or empty if some of its nodes cannot be probed. */
  static Optional<Probes> of(ClusterParts parts) {
    boolean isPossible =
        parts.hosts().stream()
            .allMatch(host -> !host.spec().ports().isEmpty() || host.portlessProbe().isPresent());
    return isPossible ? Optional.of(new ServiceProbes(parts)) : Optional.empty();
  }

  private boolean hasPort(Node node) {
    return !parts.topology().of(node.name()).ports().isEmpty();
  }

  @Override
  public Optional<String> objection(Collection<Link> links, Disturbance disturbance) {
    return tcp.objection(links, disturbance);
  }

  @Override
  public Map<Link, Reply> links(Collection<Link> links, int bytes, Duration timeout) {
    return tcp.links(links, bytes, timeout);
  }

  @Override
  public void prepare(Collection<Node> nodes) {
    tcp.prepare(nodes.stream().filter(this::hasPort).toList());
  }

  @Override
  public boolean reachesDirectly(Node node) {
    return !hasPort(node) || tcp.reachesDirectly(node);
  }

  @Override
  public Reply node(Node node) {
    return node(node, PATIENCE);
  }

  @Override
  public Reply node(Node node, Duration timeout) {
    if (hasPort(node)) {
      Runnable end = parts.directCalls().begin();
      try {
        return tcp.node(node, timeout);
      } finally {
        end.run();
      }
    }
    long start = System.nanoTime();
    var response = parts.host(node.name()).portlessProbe().orElseThrow().apply(node);
    return new Reply(response, Duration.ofNanos(System.nanoTime() - start));
  }
}
