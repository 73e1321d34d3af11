package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.internal.agent.Agents.Route;
import dev.ordeal.harness.internal.agent.IoAudit;
import dev.ordeal.harness.internal.agent.IoAudit.Connection;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Gives the addresses and the traffic of a node the same names: those of its peers' services. */
record AgentPeers(Topology topology, Wiring wiring) implements IoAudit.Proxies {
  private static final String INCOMING = "";

  /** Returns the addresses on which a node listens, and those at which it reaches others. */
  List<Route> routes(NodePlace place) {
    var routes = new ArrayList<Route>();
    var ports = new ArrayList<>(place.ports().values());
    ports.add(new NodePlace.Port(place.listen(), place.peers()));
    for (NodePlace.Port port : ports) {
      routes.add(new Route(INCOMING, port.listen()));
      port.peers().forEach((peer, address) -> routes.add(new Route(service(peer), address)));
    }
    if (topology.isNamed() && topology.of(place.name()).kind() == Runner.Kind.CONTAINERS) {
      // Port 0 stands for all ports of a host name, which includes those that are discovered.
      for (ServiceSpec service : topology.services()) {
        Stream.concat(Stream.of(service.name()), service.aliases().stream())
            .forEach(host -> routes.add(new Route(service.name(), new HostPort(host, 0))));
      }
    }
    for (NodePlace.Endpoint to : place.endpoints()) {
      routes.add(new Route(to.service(), to.address()));
      int number = topology.of(to.node()).number(to.port());
      if (number != ServiceSpec.UNNUMBERED
          && topology.of(place.name()).kind() == Runner.Kind.CONTAINERS) {
        routes.add(new Route(to.service(), new HostPort(to.service(), number)));
      }
    }
    place.advertised().forEach(to -> routes.add(new Route(to.service(), to.address())));
    return routes;
  }

  @Override
  public Optional<Map<String, Instant>> lastSent(String node) {
    var mesh = wiring.mesh();
    return mesh.lastData(true)
        .flatMap(requests -> mesh.lastData(false).map(back -> byPeer(node, requests, back)));
  }

  @Override
  public boolean hasDirectPeers(String node) {
    return topology.nodes().size() > 1
        && topology.of(node).nodes().has(NodeSettings.Option.PACKETS);
  }

  @Override
  public Set<Connection> connections(String node) {
    var all = new HashSet<Connection>();
    for (var link : wiring.mesh().sentByPort().entrySet()) {
      if (link.getKey().from().equals(node)) {
        String peer = service(link.getKey().to());
        link.getValue().forEach((port, sent) -> all.add(new Connection(peer, port, sent)));
      }
    }
    return all;
  }

  private Map<String, Instant> byPeer(
      String node, Map<Link, Instant> requests, Map<Link, Instant> responses) {
    var sent = new HashMap<String, Instant>();
    var later = BinaryOperator.<Instant>maxBy(Comparator.naturalOrder());
    requests.forEach((link, time) -> {
      if (link.from().equals(node)) {
        sent.merge(service(link.to()), time, later);
      }
    });
    responses.forEach((link, time) -> {
      if (link.to().equals(node)) {
        sent.merge(INCOMING, time, later);
      }
    });
    return sent;
  }

  private String service(String node) {
    return topology.isNamed() ? topology.of(node).name() : "peers";
  }
}
