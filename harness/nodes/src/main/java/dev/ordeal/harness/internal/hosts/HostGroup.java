package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.packets.Shell;
import dev.ordeal.harness.internal.services.Topology;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The hosts of one cluster, and the place of each node on them. */
final class HostGroup implements Machines, AutoCloseable {
  /** A run reserves one block, which is the same on all hosts and below the ephemeral ports. */
  private static final int FIRST_PORT = 20_000;

  private static final int BLOCK = 100;
  private static final int BLOCKS = 100;

  /** Windows needs two seconds to report a refused connection. */
  private static final int REFUSAL_MILLIS = 3_000;

  private static final Duration SURVEY = Duration.ofSeconds(1);

  /** Without a partition, only one in this many surveys takes place. */
  private static final int QUIET_TICKS = 5;

  private static final Pattern IPV4 = Pattern.compile("(\\d{1,3}\\.){3}\\d{1,3}");

  private final HostSettings settings;
  private final Topology topology;
  private final Map<String, List<String>> nodesByHost = new LinkedHashMap<>();
  private final List<HostConnection> connections = new CopyOnWriteArrayList<>();
  private final Map<String, Host> byNode = new ConcurrentHashMap<>();
  private final List<HostFilter> filters = new CopyOnWriteArrayList<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Deals the nodes out to the hosts in turn. Jobs come last, because they need no own host. */
  HostGroup(HostSettings settings, Topology topology) {
    this.settings = settings;
    this.topology = topology;
    var nodes = new ArrayList<>(topology.nodes());
    nodes.sort(Comparator.comparing(node -> topology.of(node).isJob()));
    for (int i = 0; i < nodes.size(); i++) {
      String host = settings.names().get(i % settings.names().size());
      nodesByHost.computeIfAbsent(host, any -> new ArrayList<>()).add(nodes.get(i));
    }
  }

  /**
   * Connects to the hosts, and prepares them.
   *
   * @throws SetupFailure if one cannot be used; the caller must still close this group
   */
  void open() {
    InParallel.run(
        "connecting", nodesByHost.keySet(), name -> SshClient.logIn(() -> connect(name)));
    connections.sort(Comparator.comparingInt(one -> settings.names().indexOf(one.name())));
    requireDistinctAddresses();
    int firstPort = claimPorts();
    InParallel.run("preparing hosts", connections, one -> prepare(one, firstPort));
    Daemons.start("ordeal-host-ports", this::surveyPorts);
  }

  private HostConnection connect(String name) {
    var connection = new HostConnection(name, settings);
    connections.add(connection);
    connection.open(settings.folder(), nodesOf(connection).size());
    return connection;
  }

  /** A node can open a port or a connection at any time, which matters most during a partition. */
  private void surveyPorts() {
    for (int tick = 1; !Waiting.uninterruptibly(SURVEY.toNanos(), closed::await); tick++) {
      if (tick % QUIET_TICKS == 0 || filters.stream().anyMatch(HostFilter::isCutting)) {
        try {
          InParallel.run("surveying", filters, HostFilter::survey);
        } catch (IllegalStateException failure) {
          // The hosts are closing, or the next partition reports the same failure.
        }
      }
    }
  }

  private List<String> nodesOf(HostConnection connection) {
    return Objects.requireNonNull(nodesByHost.get(connection.name()));
  }

  private String address(HostConnection connection) {
    String address =
        settings.addresses().getOrDefault(connection.name(), connection.facts().server());
    if (!IPV4.matcher(address).matches()
        || (address.startsWith("127.") && connections.size() > 1)) {
      throw new SetupFailure(
          ("the other hosts need an IPv4 address of %s, but it is '%s': declare one with"
                  + " SshHosts.address")
              .formatted(connection.name(), address));
    }
    return address;
  }

  private void requireDistinctAddresses() {
    var names = new HashMap<String, String>();
    for (HostConnection connection : connections) {
      String other = names.put(address(connection), connection.name());
      if (other != null) {
        throw new SetupFailure(
            ("%s and %s have the same address, %s: name each host once, or declare the addresses"
                    + " with SshHosts.address")
                .formatted(other, connection.name(), address(connection)));
      }
    }
  }

  /** A block that is free on only some hosts stays reserved there until the run ends. */
  private int claimPorts() {
    int start = Math.floorMod(connections.get(0).token().hashCode(), BLOCKS);
    var errors = new AtomicReference<>("");
    for (int i = 0; i < BLOCKS; i++) {
      int first = FIRST_PORT + (start + i) % BLOCKS * BLOCK;
      Predicate<HostConnection> claims =
          one -> {
            var result = one.shell().run("claim %s %d %d".formatted(address(one), first, BLOCK));
            errors.set((one.name() + " " + result.output()).strip());
            return result.code() == 0;
          };
      if (connections.stream().allMatch(claims)) {
        return first;
      }
    }
    throw new SetupFailure(
        "no %d consecutive ports from %d to %d are free on all hosts; the last attempt failed on %s"
            .formatted(BLOCK, FIRST_PORT, FIRST_PORT + BLOCKS * BLOCK - 1, errors.get()));
  }

  private void prepare(HostConnection connection, int firstPort) {
    var nodes = nodesOf(connection);
    if (portsBefore(nodes, nodes.size()) > BLOCK) {
      throw new SetupFailure(
          "the nodes on %s have more than %d ports: name more hosts"
              .formatted(connection.name(), BLOCK));
    }
    String address = address(connection);
    var firewall = Firewall.of(connection);
    connection.require("change the firewall", "admit " + admitted(connection));
    var programs = new Programs(connection, settings.uploads());
    programs.install(settings.install());
    nodes.forEach(
        node -> connection.require("create a folder", "create_node " + Shell.quoteText(node)));
    boolean mayBeDirect =
        address.equals(connection.facts().server())
            && isOfThisMachine(connection.facts().client())
            && refuses(address, firstPort);
    connection.require(
        "change the firewall",
        "watch_strays %d %d %s %s"
            .formatted(
                firstPort,
                firstPort + BLOCK - 1,
                address,
                connections.stream().map(this::address).collect(Collectors.joining(" "))));
    var tunnel =
        new Tunnel(
            connection,
            IntStream.range(firstPort, firstPort + portsBefore(nodes, nodes.size()))
                .mapToObj(port -> new HostPort(address, port))
                .toList());
    var host =
        new Host(
            connection,
            address,
            firstPort,
            mayBeDirect,
            isOfThisMachine(address),
            tunnel,
            programs,
            firewall);
    nodes.forEach(node -> byNode.put(node, host));
  }

  /** Returns the addresses that may connect to the nodes of a host, separated by spaces. */
  private String admitted(HostConnection connection) {
    var ofHosts =
        connections.stream()
            .flatMap(
                peer -> Stream.of((address(peer) + " " + peer.facts().addresses()).split(" ")));
    return Stream.concat(ofHosts, addressesOfTest(connection).stream())
        .filter(address -> address.matches("[0-9a-f.:]+"))
        .distinct()
        .collect(Collectors.joining(" "));
  }

  /**
   * Returns the addresses of this machine as a host sees them. Behind NAT, that is the router's. A
   * jump host does not count, because the tunnel ends on the host itself.
   */
  private List<String> addressesOfTest(HostConnection connection) {
    String client = connection.facts().client();
    if (!isOfThisMachine(client)) {
      return connection.usesJumpHost() ? List.of() : List.of(client);
    }
    // The nodes may be in another network than sshd. This looks up the route, and sends nothing.
    try (var socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(address(connection), FIRST_PORT));
      return List.of(client, socket.getLocalAddress().getHostAddress());
    } catch (IOException noRoute) {
      return List.of(client);
    }
  }

  private static boolean isOfThisMachine(String address) {
    try {
      return !address.isEmpty()
          && NetworkInterface.getByInetAddress(InetAddress.getByName(address)) != null;
    } catch (IOException unknown) {
      return false;
    }
  }

  /** A refusal shows that no firewall drops the connections to a port. One may reject them. */
  private static boolean refuses(String address, int port) {
    try (var socket = new Socket(java.net.Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(address, port), REFUSAL_MILLIS);
      return false;
    } catch (IOException failure) {
      return failure instanceof ConnectException;
    }
  }

  private int portsBefore(List<String> nodes, int index) {
    return nodes.stream().limit(index).mapToInt(node -> topology.of(node).ports().size()).sum();
  }

  Host of(String node) {
    return Objects.requireNonNull(byNode.get(node), node);
  }

  /** Returns the address of each port of a node on its host, by the port's name. */
  Map<String, HostPort> addresses(String node) {
    Host host = of(node);
    var nodes = nodesOf(host.connection());
    int next = host.firstPort() + portsBefore(nodes, nodes.indexOf(node));
    var addresses = new LinkedHashMap<String, HostPort>();
    for (String port : topology.of(node).ports()) {
      addresses.put(port, new HostPort(host.address(), next++));
    }
    return addresses;
  }

  /** Creates the packet filter of a node, which guards its declared ports from now on. */
  HostFilter newFilter(String node) {
    var filter =
        new HostFilter(
            node,
            of(node),
            nodesOf(of(node).connection()).indexOf(node),
            addresses(node).values().stream().map(HostPort::port).toList(),
            topology.of(node).isJob(),
            filters);
    filter.guard();
    filters.add(filter);
    return filter;
  }

  @Override
  public SortedMap<String, Set<String>> nodes() {
    var nodes = new TreeMap<String, Set<String>>();
    nodesByHost.forEach((host, own) -> nodes.put(host, new LinkedHashSet<>(own)));
    return nodes;
  }

  @Override
  public Optional<Machines.Lost> lost() {
    return connections.stream()
        .flatMap(one -> one.lost().stream())
        .min(Comparator.comparingLong(Machines.Lost::heard));
  }

  @Override
  public boolean areAllThere() {
    return connections.stream().allMatch(HostConnection::responds);
  }

  @Override
  public void close() {
    closed.countDown();
    InParallel.run("cleaning hosts", connections, HostConnection::close);
  }
}
