package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.links.LinkLayout;
import dev.ordeal.harness.cluster.links.LinkMesh;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;

/**
 * The container that runs the network proxies on one machine of a container cluster. It has a proxy
 * for each link that starts at a node on this machine, and for the clients of each such node.
 *
 * <p>This class assigns the proxies' ports. {@link ProxyContainer} starts the container, and {@link
 * NetworkAccess} reaches it.
 */
final class LinksContainer implements LinkLayout {
  /** The maximum number of nodes. A link's port number is computed from its two node indexes. */
  static final int NODES_MAX = 32;

  /** The maximum number of named ports of a node, in addition to its main port. */
  static final int PORTS_MAX = 16;

  /** The container's network alias. In a swarm, a number is appended. */
  static final String ALIAS = "links";

  private static final int CLIENTS_PORT = 8666;
  private static final int LINKS_PORT = 9000;

  private final String alias;
  private final List<String> nodes;
  private final Set<String> here;
  private final SortedMap<String, Integer> nodePorts = new TreeMap<>();
  private final boolean mayBeDirect;
  private final ProxyContainer server;
  private volatile @Nullable NetworkAccess access;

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
    this.alias = alias;
    this.nodes = nodes;
    this.here =
        nodes.stream().filter(node -> fleet.of(node).equals(machine)).collect(Collectors.toSet());
    nodePorts.put(FIRST, settings.program().port());
    nodePorts.putAll(settings.program().more());
    this.mayBeDirect = settings.mayBeDirect() && machine.engine().isAttachedTo(network);
    this.server = new ProxyContainer(fleet, machine, settings.proxies(), seed);
  }

  /** Starts the container. The caller must have set its network and labels. */
  void start() {
    access = server.start(mayBeDirect);
  }

  /** Returns how this JVM reaches the container and its network. */
  NetworkAccess access() {
    return Objects.requireNonNull(access, "the proxy container has not started");
  }

  /** Describes how the container exited, or returns empty if it is running. */
  Optional<String> ended() {
    return server.ended();
  }

  GenericContainer<?> container() {
    return server.container();
  }

  /** Returns the address at which a client in this JVM reaches a named port of a node. */
  HostPort clients(String node, String port) {
    return access().proxy(port(LinkMesh.CLIENTS, node, port));
  }

  /** Returns the address at which one node reaches another from inside the network. */
  HostPort link(String from, String to, String port) {
    return new HostPort(alias, port(from, to, port));
  }

  /** Returns the address at which a probe from this JVM reaches a link's proxy. */
  HostPort probedLink(String from, String to) {
    return access().probedProxy(port(from, to, FIRST));
  }

  @Override
  public void clientsRefused(String node, boolean isRefused) {
    ports().forEach(port -> access().mirrorRefusal(port(LinkMesh.CLIENTS, node, port), isRefused));
  }

  /** Closes this JVM's connections to the container. It does not remove the container. */
  void disconnect() {
    Optional.ofNullable(access).ifPresent(NetworkAccess::close);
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
