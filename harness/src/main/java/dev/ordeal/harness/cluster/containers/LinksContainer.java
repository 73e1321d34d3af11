package dev.ordeal.harness.cluster.containers;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Ports;
import com.google.gson.Gson;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.links.LinkLayout;
import dev.ordeal.harness.cluster.links.LinkMesh;
import dev.ordeal.harness.internal.packets.NetworkNamespace;
import dev.ordeal.toxiproxy.ToxiproxyMain;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.testcontainers.containers.GenericContainer;

/**
 * The container that runs the network proxies on one machine of a container cluster. It has a proxy
 * for each link that starts at a node on this machine, and for the clients of each such node.
 *
 * <p>Clients connect through this container because it is never killed, so its host ports are
 * stable. A node's own container gets new host ports from the engine at each restart.
 */
final class LinksContainer implements LinkLayout {
  /** The maximum number of nodes. A link's port number is computed from its two node indexes. */
  static final int NODES_MAX = 32;

  /** The maximum number of named ports of a node, in addition to its main port. */
  static final int PORTS_MAX = 16;

  /** The container's network alias. In a swarm, a number is appended. */
  static final String ALIAS = "links";

  /** The maximum number of links per machine whose ports are published for remote probes. */
  private static final int PROBED_MAX = 128;

  private static final int CONTROL_PORT = 8474;
  private static final int CLIENTS_PORT = 8666;
  private static final int LINKS_PORT = 9000;
  private static final Duration PULL = Duration.ofSeconds(60);
  private static final Duration START = Duration.ofSeconds(60);
  private static final long POLL_NANOS = 10_000_000;
  private static final int ANSWER_MILLIS = 1_000;

  private final ContainerEngine engine;
  private final String alias;
  private final List<String> nodes;
  private final Set<String> here;
  private final SortedMap<String, Integer> nodePorts = new TreeMap<>();
  private final boolean direct;
  private final boolean probed;
  private final GenericContainer<?> container;

  /**
   * Configures a proxy container for an existing network.
   *
   * @param alias the container's name in the network
   * @param nodes all nodes of the cluster
   */
  LinksContainer(
      Fleet fleet,
      Machine machine,
      String alias,
      List<String> nodes,
      ContainerSettings settings,
      long seed,
      String network) {
    this.engine = machine.engine();
    this.alias = alias;
    this.nodes = nodes;
    this.here =
        nodes.stream().filter(node -> fleet.of(node).equals(machine)).collect(Collectors.toSet());
    nodePorts.put(FIRST, settings.program().port());
    nodePorts.putAll(settings.program().more());
    this.direct = engine.reachesDirectly(network);
    this.container =
        original(settings.proxies(), fleet.first())
            .map(Images::container)
            .orElseGet(() -> ownServer(seed, fleet.first()))
            .waitingFor(ContainerBackend.READY_AT_ONCE);
    fleet.provide(container, machine);
    this.probed = direct || fleet.isSwarm() && here.size() * nodes.size() <= PROBED_MAX;
    if (!direct) {
      publishPorts();
    }
  }

  /** Publishes only the necessary ports, because the engine starts a process for each. */
  private void publishPorts() {
    container.addExposedPort(CONTROL_PORT);
    for (String node : here) {
      ports().forEach(port -> container.addExposedPort(port(LinkMesh.CLIENTS, node, port)));
      if (probed) {
        nodes.stream()
            .filter(peer -> !peer.equals(node))
            .forEach(peer -> container.addExposedPort(port(node, peer, FIRST)));
      }
    }
  }

  /** Returns the image of the original Toxiproxy, or empty if Ordeal's server is to be used. */
  private static Optional<String> original(ProxyServer server, ContainerEngine engine) {
    var images = new Images(engine);
    return switch (server.choice()) {
      case EMBEDDED -> Optional.empty();
      case ORIGINAL_IF_AVAILABLE ->
          images.obtain(server.image(), PULL)
              ? Optional.of(Images.named(server.image()))
              : Optional.empty();
      case ORIGINAL -> Optional.of(images.require(server.image()));
    };
  }

  private static GenericContainer<?> ownServer(long seed, ContainerEngine engine) {
    var image = JavaImage.holding(ToxiproxyMain.class, Gson.class);
    return Images.container(image.build(engine))
        .withCommand(
            ToxiproxyMain.class.getName(),
            "-host",
            "0.0.0.0",
            "-port",
            "" + CONTROL_PORT,
            "-seed",
            Long.toString(seed));
  }

  /**
   * Starts the container. The caller must have set its network and labels.
   *
   * <p>External DNS is disabled, because an external server can take seconds to fail the lookup of
   * a dead node. Docker's own resolver then takes ten seconds to fail, so lookups are limited to
   * one attempt of one second.
   */
  void start() {
    container.withCreateContainerCmdModifier(
        command -> {
          var host = command.getHostConfig();
          if (host != null) {
            host.withDns("127.0.0.1").withDnsSearch(".");
            host.withDnsOptions(List.of("timeout:1", "attempts:1"));
            publishNarrowly(host);
          }
        });
    try {
      engine.start(container);
    } catch (RuntimeException failure) {
      throw new SetupFailure("the proxy container failed to start: " + failure, failure);
    }
    awaitServer();
  }

  /** Waits until the API responds. A mapped port accepts connections before the server listens. */
  private void awaitServer() {
    long deadline = System.nanoTime() + START.toNanos();
    while (!answers()) {
      var ended = ended();
      if (ended.isPresent() || System.nanoTime() - deadline > 0) {
        throw new SetupFailure(
            "the proxy container "
                + ended.orElseGet(
                    () ->
                        ("did not respond at %s within %d s: check that this JVM can reach the"
                                    + " ports")
                                .formatted(control(), START.toSeconds())
                            + " of that machine")
                + "; its log ends with: "
                + container.getLogs().strip());
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private boolean answers() {
    try {
      var call = URI.create("http://" + control() + "/version").toURL().openConnection();
      call.setConnectTimeout(ANSWER_MILLIS);
      call.setReadTimeout(ANSWER_MILLIS);
      call.getInputStream().close();
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  /**
   * Publishes the ports on one address only: loopback, or the machine's address in the swarm's
   * network. Anyone who can reach the proxies' API can make the machine connect to any address.
   */
  private void publishNarrowly(HostConfig host) {
    var published = host.getPortBindings();
    var address = engine.publishesAt();
    if (published == null || address.isEmpty()) {
      return;
    }
    var narrow = new Ports();
    published
        .getBindings()
        .keySet()
        .forEach(port -> narrow.bind(port, Ports.Binding.bindIp(address.get())));
    host.withPortBindings(narrow);
  }

  /** Describes how the container exited, or returns empty if it is running. */
  Optional<String> ended() {
    var state = state();
    return Boolean.TRUE.equals(state.getRunning())
        ? Optional.empty()
        : Optional.of("ended with exit code " + state.getExitCodeLong());
  }

  private ContainerState state() {
    return engine.call(
        "inspecting the proxy container",
        () -> engine.client().inspectContainerCmd(container.getContainerId()).exec().getState());
  }

  /** Returns the container's network namespace, if it runs on this machine. */
  Optional<NetworkNamespace> namespace() {
    return ContainerNamespaces.of(alias, container.getContainerId(), state());
  }

  GenericContainer<?> container() {
    return container;
  }

  /** Returns whether this machine can reach the network's containers at their own addresses. */
  boolean direct() {
    return direct;
  }

  private ContainerNetwork network() {
    return container
        .getContainerInfo()
        .getNetworkSettings()
        .getNetworks()
        .values()
        .iterator()
        .next();
  }

  private HostPort outside(int port) {
    return direct
        ? new HostPort(String.valueOf(network().getIpAddress()), port)
        : new HostPort(engine.host(), container.getMappedPort(port));
  }

  /** Returns the address at which this JVM reaches the proxy server's HTTP API. */
  HostPort control() {
    return outside(CONTROL_PORT);
  }

  /** Returns the address at which a client in this JVM reaches a node's main port. */
  HostPort clients(String node) {
    return clients(node, FIRST);
  }

  /** Returns the address at which a client in this JVM reaches a named port of a node. */
  HostPort clients(String node, String port) {
    return outside(port(LinkMesh.CLIENTS, node, port));
  }

  /** Returns the address at which one node reaches another from inside the network. */
  HostPort link(String from, String to, String port) {
    return new HostPort(alias, port(from, to, port));
  }

  /** Returns the address of a link's proxy, or empty if this JVM cannot reach it. */
  Optional<HostPort> linkFromHere(String from, String to) {
    if (from.equals(LinkMesh.CLIENTS)) {
      return Optional.of(clients(to));
    }
    return probed ? Optional.of(outside(port(from, to, FIRST))) : Optional.empty();
  }

  /** Computes a proxy's port. For named ports, clients use the slot of a node's link to itself. */
  private int port(String from, String to, String port) {
    int end = nodes.indexOf(to);
    int block = ports().indexOf(port) * NODES_MAX * NODES_MAX;
    if (!from.equals(LinkMesh.CLIENTS)) {
      return LINKS_PORT + block + nodes.indexOf(from) * NODES_MAX + end;
    }
    return block == 0 ? CLIENTS_PORT + end : LINKS_PORT + block + end * NODES_MAX + end;
  }

  @Override
  public boolean isThere(String from, String to) {
    return here.contains(from.equals(LinkMesh.CLIENTS) ? to : from);
  }

  @Override
  public List<String> ports() {
    return List.copyOf(nodePorts.keySet());
  }

  @Override
  public HostPort listen(String from, String to) {
    return listen(from, to, FIRST);
  }

  @Override
  public HostPort listen(String from, String to, String port) {
    return new HostPort("0.0.0.0", port(from, to, port));
  }

  @Override
  public HostPort upstream(String to) {
    return upstream(to, FIRST);
  }

  @Override
  public HostPort upstream(String to, String port) {
    return new HostPort(to, Optional.ofNullable(nodePorts.get(port)).orElseThrow());
  }
}
