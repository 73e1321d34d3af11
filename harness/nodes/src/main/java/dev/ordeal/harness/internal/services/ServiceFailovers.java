package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.Failovers;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The failovers of services that have one node, which stands for the old and the new primary. */
record ServiceFailovers(ClusterParts parts) implements Failovers {
  @Override
  public Set<Link> linksTo(Node node) {
    var topology = parts.topology();
    var clients = Stream.of(Network.CLIENTS).filter(any -> topology.servesClients(node.name()));
    return Stream.concat(clients, topology.nodes().stream())
        .map(from -> new Link(from, node.name()))
        .filter(parts.wiring()::carries)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private Optional<String> replicas(Node node) {
    return Optional.of(
            node.name() + " has replicas, which fail over by themselves. Kill their leader instead")
        .filter(any -> parts.topology().of(node.name()).nodes().count() > 1);
  }

  @Override
  public Optional<String> demotionObstacle(Node node) {
    if (!KnownServer.canBeDemoted(parts.topology().of(node.name()))) {
      return Optional.of(
          node.name()
              + " is not known to be PostgreSQL, Redis, MySQL or MariaDB; if it is, declare that"
              + " with a probe such as .probe(Question.postgresql())");
    }
    return replicas(node)
        .or(() -> parts.wiring().objection(linksTo(node), new Network.Disturbance.Demoting()));
  }

  private Stream<NameServer> nameServers() {
    return Stream.concat(Stream.of(parts.hostNames()), parts.wiring().servers().stream())
        .filter(NameServer.class::isInstance)
        .map(NameServer.class::cast);
  }

  @Override
  public Set<Link> namedLinksTo(Node node) {
    var named = linksTo(node);
    named.removeIf(link -> nameServers().noneMatch(server -> server.names(link)));
    return named;
  }

  @Override
  public Optional<String> moveObstacle(Node node) {
    return replicas(node)
        .or(() ->
            Optional.of(
                    ("no service connects to %1$s by a host name. If the caller is a Java process"
                            + " on Linux, declare %1$s with .withHostName(). If the caller is a"
                            + " container, give %1$s a fixed port with .port(...)")
                        .formatted(node.name()))
                .filter(any -> namedLinksTo(node).isEmpty()));
  }

  @Override
  public Move moveName(Node node) {
    var moves =
        nameServers()
            .filter(server -> linksTo(node).stream().anyMatch(server::names))
            .map(server -> server.move(node.name()))
            .toList();
    return new Move(
        moves.stream().anyMatch(Move::hasMoved),
        moves.stream().map(Move::observation).collect(Collectors.joining("; ")));
  }
}
