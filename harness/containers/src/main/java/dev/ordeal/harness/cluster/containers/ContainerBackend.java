package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.ReadyCheck;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.internal.containers.links.ContainerNetwork;
import dev.ordeal.harness.internal.containers.links.LinksContainer;
import dev.ordeal.harness.internal.containers.nodes.ContainerRunner;
import dev.ordeal.harness.internal.containers.nodes.ImageSource;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.nodes.HttpQuestion;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.nodes.NodeSettings.Option;
import dev.ordeal.harness.internal.ports.PortNames;
import dev.ordeal.harness.internal.services.ServiceCluster;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;

/**
 * A backend that runs each node as a container on a private Docker network. The container engine
 * kills, pauses and restarts nodes. Each one-way link between two nodes passes through its own
 * proxy, which runs in an additional container.
 *
 * <pre>{@code
 * ContainerBackend.of(5, "my/server:1.2")
 *     .port(7000)
 *     .environment(place -> Map.of("LISTEN", place.listen().toString(),
 *         "PEERS", place.peersText(), "DATA", place.data()))
 * }</pre>
 *
 * <p>A restart reuses the node's container, so its data survives until the cluster is closed. A
 * node's host name is its node name, but nodes must connect to their peers at the addresses in
 * their {@link NodePlace}. Otherwise they bypass the proxies, and network faults have no effect.
 *
 * <p>A pull may take any time while it makes progress, which is logged every 10 s. It fails if the
 * registry does not respond within 30 s, or if it makes no progress for 3 minutes. The
 * Testcontainers settings {@code hub.image.name.prefix} and {@code image.substitutor} apply to node
 * images, the original Toxiproxy image and base images.
 *
 * <p>Clients, probes and readiness checks connect directly to the containers if this machine has
 * the bridge interface of their network, and the proxy container responds at its own address.
 * Otherwise they tunnel through a gateway, and the description of the cluster names the mode. An
 * engine's port mapper accepts a connection even if nothing listens behind it, and may turn a reset
 * into a normal close. The tunnel hides both effects, so the operations on a node that is down are
 * {@code fail} in both modes.
 *
 * <p>The proxies' API listens only on the loopback interface of their container. The gateway admits
 * connections that present 256 random bits. The container gets only their SHA-256 digest, so no
 * command line, log or stored run contains them. Other users of this machine can still reach the
 * API, through a loopback port of this JVM.
 */
public final class ContainerBackend implements Backend {

  private static final int DEFAULT_PORT = 7000;

  private final ServiceSpec settings;

  private ContainerBackend(ServiceSpec settings) {
    this.settings = settings;
    if (settings.nodes().count() < 1 || settings.nodes().count() > LinksContainer.NODES_MAX) {
      throw new IllegalArgumentException(
          "nodes must be between 1 and "
              + LinksContainer.NODES_MAX
              + ", but was "
              + settings.nodes().count());
    }
  }

  /**
   * Returns a backend whose nodes {@code n1} to {@code n<nodes>} run the given image. The image is
   * pulled if the engine does not have it.
   *
   * @throws IllegalArgumentException if {@code nodes} is less than 1 or more than 32
   */
  public static ContainerBackend of(int nodes, String image) {
    return of(nodes, image, ImageSource.named(image));
  }

  /**
   * Returns a backend whose nodes run a {@link JavaImage}, which is built on this machine. Use
   * {@link #command(String...)} to specify the main class and its arguments.
   */
  public static ContainerBackend of(int nodes, JavaImage image) {
    return of(nodes, "Java classes", new ImageSource(image.builder()::build, container -> {}));
  }

  /**
   * Returns a backend whose nodes are the Testcontainers containers that the function creates.
   * Ordeal sets their network, host name and labels. A container's own wait strategy applies to
   * each start.
   */
  public static ContainerBackend of(
      int nodes, Function<NodePlace, ? extends GenericContainer<?>> containers) {
    return of(nodes, "user-defined", engine -> containers);
  }

  private static ContainerBackend of(int nodes, String what, ContainerRunner.Source containers) {
    return new ContainerBackend(
        ContainerRunner.service(nodes, what, containers).withPort(LinkLayout.FIRST, DEFAULT_PORT));
  }

  /**
   * Returns a copy whose nodes listen on the given port in their containers. The default is 7000.
   */
  public ContainerBackend port(int port) {
    return new ContainerBackend(settings.withPort(LinkLayout.FIRST, port));
  }

  /**
   * Returns a copy whose nodes have an additional named port. The port has its own proxies, and a
   * network fault affects all ports of a link. A node gets the addresses from {@link
   * NodePlace#listen(String)} and {@link NodePlace#peers(String)}, and a client from {@link
   * Node#address(String)}.
   *
   * @throws IllegalArgumentException if the name is invalid or already used, or if there are more
   *     than 16 named ports
   */
  public ContainerBackend port(String name, int port) {
    var one = PortNames.of(name).get(0);
    var named = settings.ports().stream().skip(1).sorted().toList();
    if (named.size() == LinksContainer.PORTS_MAX || named.contains(one)) {
      throw new IllegalArgumentException(
          "cannot add the port "
              + one
              + ": names must be unique and at most "
              + LinksContainer.PORTS_MAX
              + " are allowed, but the backend already has "
              + named);
    }
    return new ContainerBackend(settings.withPort(one, port));
  }

  /**
   * Returns a copy that computes the arguments of the image's entry point from the node's {@code
   * NodePlace}, which holds its name, addresses and data folder. By default, the image's own
   * command is used.
   */
  public ContainerBackend command(Function<? super NodePlace, ? extends List<String>> command) {
    return new ContainerBackend(settings.withCommand(command));
  }

  /**
   * Returns a copy with the given arguments for the image's entry point. They may contain
   * {@linkplain NodePlace#fill placeholders} for per-node values.
   */
  public ContainerBackend command(String... arguments) {
    return command(place -> Stream.of(arguments).map(place::fill).toList());
  }

  /**
   * Returns a copy that puts a file into each container at the given path, such as {@code
   * /etc/my.conf}. The text may contain {@linkplain NodePlace#fill placeholders} for per-node
   * values.
   *
   * <p>The file is copied once, when the container is created.
   */
  public ContainerBackend file(String path, String text) {
    return new ContainerBackend(settings.withFile(path, text));
  }

  /** Returns a copy whose nodes get these environment variables in addition to the image's. */
  public ContainerBackend environment(
      Function<? super NodePlace, ? extends Map<String, String>> environment) {
    return new ContainerBackend(settings.withEnvironment(environment));
  }

  /**
   * Returns a copy whose nodes keep their durable data in the given folder of the container. The
   * default is {@code /data}.
   */
  public ContainerBackend data(String folder) {
    return new ContainerBackend(settings.with(runner().withData(folder)));
  }

  /**
   * Returns a copy with the given time limit for a node to become ready. The default is 60 seconds.
   */
  public ContainerBackend startTimeout(Duration timeout) {
    return with(settings.nodes().withStartTimeout(timeout));
  }

  /**
   * Returns a copy in which a node is ready only when the predicate also returns true. By default,
   * a node is ready as soon as its port accepts a connection. The predicate is polled, and an
   * exception counts as "not ready yet".
   */
  public ContainerBackend readyWhen(Predicate<? super Node> ready) {
    return with(settings.nodes().withReadyWhen(ready));
  }

  /** Returns a copy as {@link #readyWhen(Predicate)} does, for a check that may throw anything. */
  public ContainerBackend readyWhen(ReadyCheck ready) {
    return readyWhen((Predicate<Node>) ready);
  }

  /**
   * Returns a copy in which a node is ready only when an HTTP GET of the given path, such as {@code
   * /health}, returns a status from 200 to 399. If a node does not become ready, the failure shows
   * its response.
   *
   * @throws IllegalArgumentException if the path does not begin with a slash
   */
  public ContainerBackend readyAt(String path) {
    return readyWhen(new HttpQuestion(path));
  }

  /**
   * Returns a copy in which a node is ready only when, since its latest start, it has printed a
   * line that contains a match of the regular expression: {@code readyWhenLogged("started in \\d+
   * ms")}.
   */
  public ContainerBackend readyWhenLogged(String regex) {
    return with(settings.nodes().withReadyLine(regex));
  }

  /**
   * Returns a copy whose probes send the given request to confirm that a fault took effect. The
   * default is {@link Question#ours}, a line of JSON that servers with another protocol may log as
   * an error.
   */
  public ContainerBackend probe(Question question) {
    return with(settings.nodes().withProbe(question));
  }

  /**
   * Returns a copy that finds the current leader with the given function. This provides the {@link
   * Leadership} capability, which faults that target the leader require.
   */
  public ContainerBackend leader(Function<? super List<Node>, Optional<Node>> leader) {
    return with(settings.nodes().withLeader(leader));
  }

  /**
   * Returns a copy that finds the current leader by asking each node whether it leads. A node for
   * which the query throws does not lead, so the query need not handle nodes that are down.
   */
  public ContainerBackend leaderWhen(Leadership.Claim claim) {
    return with(settings.nodes().withLeaderClaim(claim));
  }

  /**
   * Returns a copy that finds the current leader in the logs, and so provides the {@link
   * Leadership} capability. The leader is the node that most recently printed a line with a match
   * of the regular expression, as long as that node is running. This also works for a leader that
   * cannot be queried.
   */
  public ContainerBackend leaderWhenLogged(String regex) {
    return with(settings.nodes().withLeaderLine(regex));
  }

  /**
   * Returns a copy that uses the given Toxiproxy implementation for the proxies between nodes. The
   * default is Ordeal's own, {@link ProxyServer#embedded}. Unlike that one, Shopify's original
   * Toxiproxy cannot report whether the system under test sends traffic over a link.
   */
  public ContainerBackend proxies(ProxyServer server) {
    return with(runner().network().withOriginalImage(server::originalImage));
  }

  /**
   * Returns a copy that spreads the nodes over the machines of a Docker Swarm, connected by an
   * overlay network. Features that need a local engine, such as disk faults, then require all
   * engines of the swarm to run on this machine.
   */
  public ContainerBackend on(Swarm swarm) {
    return with(runner().network().on(swarm.placement()));
  }

  /**
   * Returns a copy whose nodes connect to each other directly, and that partitions the network by
   * dropping packets. Use this for a system whose nodes cannot be configured to connect through a
   * proxy. Links between nodes can then only be cut. Each node gets a sidecar container with the
   * capability {@code NET_ADMIN}, so this JVM needs no privileges. The system property {@code
   * ordeal.packets.image} replaces the sidecar's image, which must have bash and iptables.
   *
   * <p>By default, that image is built from this machine's bash and iptables if the engine can run
   * them. Otherwise both are installed on {@code alpine:3.22}, which has not been tested. A client
   * that follows an advertised address works only if this JVM can reach container addresses.
   */
  public ContainerBackend packets() {
    return with(settings.nodes().with(Option.PACKETS));
  }

  /**
   * Returns a copy that supports disk faults (the {@link Disks} capability) by putting the nodes'
   * data folders on Ordeal's fault-injecting file system. The file system is mounted on this
   * machine and bind-mounted into the containers. The data is held in memory, up to 256 MiB per
   * node.
   *
   * <p>This requires an engine on this machine, Linux, FUSE and permission to mount. If one is
   * missing, opening the cluster fails with a message that names it.
   */
  public ContainerBackend withDisks() {
    return with(settings.nodes().with(Option.DISKS));
  }

  /**
   * Returns a copy that supports clock skew (the {@link dev.ordeal.harness.cluster.Clocks}
   * capability) by mounting this machine's libfaketime into the containers. Install the package
   * {@code libfaketime}, or set {@code -Dordeal.faketime=PATH}. Only wall clocks are affected;
   * monotonic clocks stay correct.
   *
   * <p>This requires an engine on this machine, and an image whose glibc is recent enough for that
   * library. Alpine images do not work.
   */
  public ContainerBackend withClocks() {
    return with(settings.nodes().with(Option.CLOCKS));
  }

  /** Returns a copy that behaves as with {@code -Dordeal.containers.direct=false}. */
  ContainerBackend indirect() {
    return with(runner().network().indirect());
  }

  @Override
  public String name() {
    return settings.kind().word();
  }

  @Override
  public String describe() {
    return settings.nodes().count()
        + " containers ("
        + runner().what()
        + runner().network().swarm().map(swarm -> ", over " + swarm).orElse("")
        + (settings.nodes().has(Option.PACKETS)
            ? "), links between nodes cut by dropping packets"
            : "), each directed link through a Toxiproxy proxy in a separate container")
        + (settings.nodes().has(Option.DISKS) ? ", data on fault-injecting disks" : "");
  }

  @Override
  public Cluster open(Site site) {
    return ServiceCluster.open(List.of(settings), site);
  }

  private ContainerBackend with(NodeSettings nodes) {
    return new ContainerBackend(settings.with(nodes));
  }

  private ContainerBackend with(ContainerNetwork.Settings network) {
    return new ContainerBackend(settings.with(runner().with(network)));
  }

  private ContainerRunner runner() {
    return (ContainerRunner) settings.runner();
  }
}
