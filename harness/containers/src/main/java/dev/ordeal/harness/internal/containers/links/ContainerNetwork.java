package dev.ordeal.harness.internal.containers.links;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.internal.capabilities.Failovers.Move;
import dev.ordeal.harness.internal.AccessMode;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Labels;
import dev.ordeal.harness.internal.containers.swarm.ContainerCleanup;
import dev.ordeal.harness.internal.containers.swarm.Fleet;
import dev.ordeal.harness.internal.containers.swarm.Machine;
import dev.ordeal.harness.internal.containers.swarm.Placement;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.links.LinkMesh;
import dev.ordeal.harness.internal.links.LinkMeshes;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import dev.ordeal.harness.internal.services.ClusterParts;
import dev.ordeal.harness.internal.services.LinkServer;
import dev.ordeal.harness.internal.services.NameServer;
import dev.ordeal.harness.internal.services.Runner;
import dev.ordeal.harness.internal.services.ServiceSpec;
import dev.ordeal.harness.internal.services.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;

/**
 * The network that all containers of a cluster share, with a proxy container on each machine. It
 * carries the links that begin at a container, and those from the clients to a container.
 */
public final class ContainerNetwork implements LinkServer, NameServer {
  private final ClusterParts parts;
  private final Settings settings;
  private final Fleet fleet;
  private final String id = UUID.randomUUID().toString();
  private final Map<Machine, LinksContainer> servers = new ConcurrentHashMap<>();
  private final List<LinkMesh> meshes = new CopyOnWriteArrayList<>();
  private final Map<String, RouterContainer> routers = new ConcurrentHashMap<>();
  private final AtomicInteger routerCount = new AtomicInteger();
  private final PortDiscovery discovery = new PortDiscovery(this::route);
  private volatile @Nullable SharedNetwork network;
  private boolean isClosed;

  /**
   * The settings of a network.
   *
   * @param originalImage returns the image of the original Toxiproxy, or empty for Ordeal's server
   * @param swarm the machines over which the nodes are spread
   * @param mayBeDirect whether this JVM may use the containers' own addresses
   */
  public record Settings(
      Function<Engine, Optional<String>> originalImage,
      Optional<Placement> swarm,
      boolean mayBeDirect) {
    public static final Settings DEFAULT =
        new Settings(engine -> Optional.empty(), Optional.empty(), true);

    public Settings withOriginalImage(Function<Engine, Optional<String>> image) {
      return new Settings(image, swarm, mayBeDirect);
    }

    public Settings on(Placement placement) {
      return new Settings(originalImage, Optional.of(placement), mayBeDirect);
    }

    public Settings indirect() {
      return new Settings(originalImage, swarm, false);
    }
  }

  private ContainerNetwork(ClusterParts parts, Settings settings) {
    this.parts = parts;
    this.settings = settings;
    LinksContainer.requireRoom(parts.topology());
    var nodes = parts.topology().nodes(Runner.Kind.CONTAINERS);
    this.fleet =
        settings
            .swarm()
            .map(machines -> Fleet.of(machines, nodes))
            .orElseGet(() -> Fleet.of(Engine.find(), nodes));
  }

  /** Returns the network of a cluster. The first call connects to the engines. */
  public static ContainerNetwork of(ClusterParts parts, Settings settings) {
    for (LinkServer server : parts.wiring().servers()) {
      if (server instanceof ContainerNetwork existing) {
        return existing;
      }
    }
    var created = new ContainerNetwork(parts, settings);
    parts.wiring().add(created);
    return created;
  }

  /** Creates the network and starts the proxies, unless that has been done. */
  public void open() {
    if (network != null) {
      return;
    }
    ContainerCleanup.sweep(fleet.engines());
    ContainerCleanup.entrust(id, fleet.access());
    var created =
        SharedNetwork.create(fleet.first(), "ordeal-" + id, Labels.ofCluster(id), fleet.isSwarm());
    network = created;
    var starts = new ArrayList<Runnable>();
    for (Machine machine : fleet.used()) {
      var alias = LinksContainer.ALIAS + (fleet.isSwarm() ? servers.size() + 1 : "");
      var server = new LinksContainer(fleet, machine, alias, parts, settings, created.getId());
      add(server.container(), alias, alias);
      servers.put(machine, server);
      starts.add(() -> start(machine, server));
    }
    for (ServiceSpec service : parts.topology().services()) {
      if (RouterContainer.isNeeded(parts.topology(), service)) {
        var router = newRouter(service);
        routers.put(service.name(), router);
        starts.add(router::start);
      } else if (service.kind() != Runner.Kind.CONTAINERS && hasHostName(service)) {
        servers.values().forEach(server -> server.container().withNetworkAliases(service.name()));
      }
    }
    InParallel.run("starting the proxy containers", starts, Runnable::run);
  }

  private RouterContainer newRouter(ServiceSpec service) {
    var router = new RouterContainer(fleet.first(), parts.topology(), service, this::proxy);
    var name = "router" + routerCount.incrementAndGet();
    add(router.container(), name, name + "." + LinksContainer.ALIAS);
    router.container().withNetworkAliases(router.hostNames());
    return router;
  }

  @Override
  public boolean names(Link link) {
    var service = parts.topology().of(link.to());
    return !link.from().equals(Network.CLIENTS)
        && carries(link)
        && routers.containsKey(service.name())
        && service.number(LinkLayout.FIRST) != ServiceSpec.UNNUMBERED;
  }

  /** A new router takes over the host names. */
  @Override
  public Move move(String node) {
    var service = parts.topology().of(node);
    var next = newRouter(service);
    next.start();
    RouterContainer old;
    synchronized (routers) {
      old = Objects.requireNonNull(routers.put(service.name(), next));
      if (!old.added().isEmpty()) {
        next.add(old.added());
      }
    }
    old.retire(Objects.requireNonNull(network).getId());
    var access = servers.values().iterator().next().access();
    return Move.of(
        service.name(),
        old.address().host(),
        access.isListening(old.address()),
        next.address().host(),
        access.isListening(next.address()));
  }

  private void start(Machine machine, LinksContainer server) {
    server.start();
    fleet.measure(machine, server.access().gateway());
    meshes.add(LinkMesh.open(server.access().control(), parts.topology().nodes(), server));
  }

  /** Makes the ports on which a service's containers listen reachable by name, declared or not. */
  public void discover(ServiceSpec service, Supplier<Set<Integer>> listening) {
    if (routers.containsKey(service.name())) {
      discovery.watch(service, listening);
    }
  }

  public PortDiscovery discovery() {
    return discovery;
  }

  private void route(ServiceSpec service, Set<Integer> numbers) {
    var ports = new TreeMap<String, Integer>();
    // No declared port can have such a name.
    numbers.forEach(number -> ports.put(number.toString(), number));
    servers.values().forEach(server -> server.addPorts(service, ports));
    meshes.forEach(LinkMesh::addPorts);
    synchronized (routers) {
      Objects.requireNonNull(routers.get(service.name())).add(ports);
    }
  }

  /** Makes a node's container join the network, under no name that would bypass a proxy. */
  public void addNode(GenericContainer<?> container, String node) {
    if (parts.topology().isNamed()) {
      // Testcontainers 1.19 adds to this very list.
      container.setNetworkAliases(new ArrayList<>());
    }
    add(container, node, LinksContainer.hostName(parts.topology(), node));
    var service = parts.topology().of(node);
    if (service.isNamed() && service.nodes().has(NodeSettings.Option.PACKETS)) {
      Stream.concat(Stream.of(node, service.name()), service.aliases().stream())
          .distinct()
          .forEach(container::withNetworkAliases);
    }
  }

  /** Returns the labels by which the containers of this cluster are found and removed. */
  public Map<String, String> labels() {
    return Labels.ofCluster(id);
  }

  private void add(GenericContainer<?> container, String name, String hostName) {
    var labels = new HashMap<>(labels());
    labels.put(Labels.NODE, name);
    container.withNetwork(Objects.requireNonNull(network));
    container.withNetworkAliases(hostName);
    container.withLabels(labels);
    container.withCreateContainerCmdModifier(command -> command.withHostName(hostName));
  }

  /**
   * Returns the forwarder that gives a container the advertised loopback ports, if it needs any.
   * Those are the ports of its own service and of its dependencies, if they are clusters that fail
   * over.
   */
  public Optional<ForwarderCommand> forwarder(String node) {
    ServiceSpec own = parts.topology().of(node);
    var routes = new TreeMap<Integer, HostPort>();
    for (String to : parts.topology().nodes()) {
      ServiceSpec other = parts.topology().of(to);
      boolean isUsed = other.name().equals(own.name()) || own.dependencies().contains(other.name());
      if (isUsed && other.isFailoverCluster() && other.nodes().leader().isPresent()) {
        for (String port : other.ports()) {
          routes.put(
              parts.advertised().of(to, port).port(),
              to.equals(node)
                  ? new HostPort(LoopbackPorts.HOST, other.number(port))
                  : proxy(new Link(node, to), port));
        }
      }
    }
    return routes.isEmpty()
        ? Optional.empty()
        : Optional.of(ForwarderCommand.of(fleet.of(node).engine(), routes));
  }

  public Fleet fleet() {
    return fleet;
  }

  /** Returns the proxy container on a node's machine. */
  public LinksContainer server(String node) {
    return Objects.requireNonNull(servers.get(fleet.of(node)));
  }

  private LinksContainer server(Link link) {
    return server(Topology.proxySide(link.from(), link.to()));
  }

  @Override
  public boolean carries(Link link) {
    return servers.values().stream().anyMatch(server -> server.isThere(link.from(), link.to()));
  }

  /** Gives a container the name of the receiver's service where possible, which TLS verifies. */
  @Override
  public HostPort entrance(Link link, String port) {
    if (link.from().equals(Network.CLIENTS)) {
      return server(link).clients(link.to(), port);
    }
    var service = parts.topology().of(link.to());
    var proxy = proxy(link, port);
    if (!hasHostName(service)) {
      return proxy;
    } else if (!routers.containsKey(service.name())) {
      return new HostPort(service.name(), proxy.port());
    }
    // A router takes the replicas in turn, whereas this address must lead to one node.
    boolean isRouted =
        service.name().equals(link.to()) && service.number(port) != ServiceSpec.UNNUMBERED;
    return isRouted ? new HostPort(service.name(), service.number(port)) : proxy;
  }

  /** {@code java.net.URI} finds no host in a URL with any other name, such as {@code my_db}. */
  private static boolean hasHostName(ServiceSpec service) {
    return !service.ports().isEmpty() && service.name().matches("[A-Za-z0-9-]*[A-Za-z0-9]");
  }

  private HostPort proxy(Link link, String port) {
    return server(link).link(link.from(), link.to(), port);
  }

  @Override
  public HostPort probeEntrance(Link link) {
    return server(link).probedLink(link.from(), link.to());
  }

  @Override
  public List<LinkMesh> meshes() {
    return List.copyOf(meshes);
  }

  /** In indirect mode, the gateway marks the probes instead. */
  @Override
  public void probesComeFrom(Collection<Integer> ports) {
    if (mode() == AccessMode.DIRECT) {
      new LinkMeshes(meshes).probesComeFrom(ports);
    }
  }

  /** Does nothing, because the tunnels to this machine look up the address of each connection. */
  @Override
  public void moved(String node, String port, HostPort address) {}

  /** Returns whether this JVM reaches the containers at their own addresses. */
  public AccessMode mode() {
    return servers.values().stream().anyMatch(server -> server.access().isDirect())
        ? AccessMode.DIRECT
        : AccessMode.INDIRECT;
  }

  @Override
  public Optional<String> broken() {
    return Stream.concat(
            servers.values().stream().flatMap(server -> server.ended().stream()),
            routers.values().stream()
                .filter(router -> !router.container().isRunning())
                .map(router -> "for host names ended"))
        .findFirst()
        .map(how ->
            "the proxy container "
                + how
                + " during the run, although Ordeal did not stop it. Check whether the"
                + " container engine was stopped, and run the trial again")
        .or(discovery::failure);
  }

  /** Removes all containers of the cluster, and the network. */
  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    discovery.cancel();
    servers.values().forEach(LinksContainer::disconnect);
    try {
      new LinkMeshes(meshes).close();
      ContainerCleanup.remove(fleet.engines(), id);
    } finally {
      fleet.close();
    }
  }
}
