package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.internal.links.LinkMeshes;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;

/** All links of a cluster, whichever {@link LinkServer} carries them. */
public final class Wiring implements Network {
  private final Topology topology;
  private final List<LinkServer> servers = new CopyOnWriteArrayList<>();
  private final Set<Link> disturbed = new CopyOnWriteArraySet<>();
  private final Map<Imposed, Set<Link>> cuts = new ConcurrentHashMap<>();

  Wiring(Topology topology) {
    this.topology = topology;
  }

  /** Adds a server, which is closed with the cluster. */
  public void add(LinkServer server) {
    servers.add(server);
  }

  boolean isEmpty() {
    return servers.isEmpty();
  }

  private Optional<LinkServer> server(Link link) {
    boolean isKnown = isEnd(link.from()) && topology.nodes().contains(link.to());
    return servers.stream().filter(server -> isKnown && server.carries(link)).findFirst();
  }

  boolean carries(Link link) {
    return server(link).isPresent();
  }

  private boolean isEnd(String name) {
    return name.equals(CLIENTS) || topology.nodes().contains(name);
  }

  /** Returns the address through which a node, or the clients, must reach a port of a node. */
  public HostPort entrance(String from, String to, String port) {
    var link = new Link(from, to);
    return server(link).orElseThrow().entrance(link, port);
  }

  Optional<HostPort> probeEntrance(Link link) {
    return server(link).map(server -> server.probeEntrance(link));
  }

  void probesComeFrom(Collection<Integer> ports) {
    servers.forEach(server -> server.probesComeFrom(ports));
  }

  /** Redirects the links to a node on this machine whose address has changed. */
  public void moved(String node, String port, HostPort address) {
    servers.forEach(server -> server.moved(node, port, address));
  }

  public LinkMeshes mesh() {
    return new LinkMeshes(servers.stream().flatMap(server -> server.meshes().stream()).toList());
  }

  Optional<String> broken() {
    return servers.stream().flatMap(server -> server.broken().stream()).findFirst();
  }

  /** Returns whether no proxy carries traffic between two ends, in either direction. */
  private boolean isUnproxied(Link link) {
    return isEnd(link.from())
        && isEnd(link.to())
        && server(link).isEmpty()
        && server(new Link(link.to(), link.from())).isEmpty();
  }

  private Set<Link> proxied(Set<Link> links) {
    var proxied = new LinkedHashSet<>(links);
    proxied.removeIf(this::isUnproxied);
    return proxied;
  }

  /** Running replicas may talk to each other, which no fault could then prevent. */
  private boolean isBetweenRunningReplicas(Link link) {
    return topology.of(link.from()).nodeNames().contains(link.to())
        && !topology.of(link.from()).isStarted();
  }

  @Override
  public Optional<String> objection(Disturbance disturbance) {
    return mesh().objection(disturbance);
  }

  /** A fault may include links between running services, which are taken to carry no traffic. */
  @Override
  public Optional<String> objection(Set<Link> links, Disturbance disturbance) {
    boolean isOutOfReach =
        links.isEmpty()
            ? topology.services().stream().noneMatch(ServiceSpec::isStarted)
            : proxied(links).isEmpty()
                || links.stream()
                    .filter(link -> !link.from().equals(CLIENTS) && isUnproxied(link))
                    .anyMatch(this::isBetweenRunningReplicas);
    if (!isOutOfReach) {
      return mesh().objection(proxied(links), disturbance);
    }
    return Optional.of(
        topology.isNamed()
            ? "no proxy carries these links, because Ordeal starts neither of their ends, or"
                + " because the receiver has no port; connect a running service to its dependency"
                + " through a FaultLink"
            : "Ordeal did not start the nodes, so only client traffic passes through its proxies;"
                + " target the clients' links with Shape.CLIENTS, or start the nodes with a"
                + " ProcessBackend or a ContainerBackend");
  }

  @Override
  public Imposed impose(Set<Link> links, Disturbance disturbance) {
    var proxied = proxied(links);
    disturbed.addAll(proxied);
    Imposed imposed = mesh().impose(proxied.isEmpty() ? links : proxied, disturbance);
    if (!(disturbance instanceof Disturbance.Severed)) {
      return imposed;
    }
    cuts.put(imposed, links);
    return () -> {
      imposed.lift();
      cuts.remove(imposed);
    };
  }

  /** Returns whether a partition cuts any link to a node. */
  boolean isCutOff(String node) {
    return cuts.values().stream().flatMap(Set::stream).anyMatch(link -> link.to().equals(node));
  }

  @Override
  public void heal() {
    mesh().heal();
    cuts.clear();
  }

  List<Link> takeDisturbed() {
    var links = List.copyOf(disturbed);
    disturbed.clear();
    return links;
  }

  public List<LinkServer> servers() {
    return List.copyOf(servers);
  }
}
