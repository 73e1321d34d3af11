package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.packets.NetworkNamespace;
import dev.ordeal.harness.internal.reaper.OrphanSweep;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A private network in which each node has its own IP address. Each node has a network namespace,
 * and one more namespace holds the bridge that connects them. The host is attached to the bridge by
 * a veth pair. The nodes can reach only the host and each other.
 *
 * <p>The kernel destroys a namespace and its interfaces when its last process exits. Each namespace
 * is kept alive by a process that exits when its standard input closes, so the network disappears
 * with this JVM, even if the JVM is killed.
 */
final class NodeNetwork implements AutoCloseable {
  /** Part of the unrouted range for network benchmarks (RFC 2544). Each run gets one /24 subnet. */
  private static final String RANGE = "198.19.";

  private static final int NETWORKS = 256;
  private static final int FIRST_NODE = 10;
  private static final String BRIDGE = "bridge";

  private final Map<String, Process> keepers = new LinkedHashMap<>();
  private final List<String> nodes;
  private int number;

  private NodeNetwork(List<String> nodes) {
    this.nodes = List.copyOf(nodes);
  }

  /**
   * Creates the network.
   *
   * @throws SetupFailure if a prerequisite is missing on this machine
   */
  static NodeNetwork open(List<String> nodes) {
    var network = new NodeNetwork(nodes);
    try {
      network.make();
      return network;
    } catch (IOException | IllegalStateException failure) {
      network.close();
      throw new SetupFailure(
          "cannot give the nodes their own IP addresses ("
              + failure.getMessage()
              + "): this requires Linux, root, and the commands unshare, nsenter, ip and iptables;"
              + " remove .packets() to cut links with proxies instead",
          failure);
    }
  }

  /** Returns the reason why no such network can be created on this machine, or empty if it can. */
  static Optional<String> problem() {
    try {
      open(List.of("n1")).close();
      return Optional.empty();
    } catch (SetupFailure failure) {
      return Optional.of(String.valueOf(failure.getMessage()));
    }
  }

  private void make() throws IOException {
    keep(BRIDGE);
    for (String node : nodes) {
      keep(node);
    }
    linkThisMachine();
    var ports =
        new StringBuilder(
            "link add hub type bridge\nlink set dev hub up\nlink set dev outside master hub up\n");
    for (String node : nodes) {
      var name = "to-" + node;
      ports.append(
          "link add %s type veth peer name eth0 netns %d%nlink set dev %s master hub up%n"
              .formatted(name, keeper(node).pid(), name));
    }
    ip(namespace(BRIDGE), ports.toString());
    for (String node : nodes) {
      ip(
          namespace(node),
          "link set dev lo up%naddr add %s/24 dev eth0%nlink set dev eth0 up%n"
              .formatted(address(node)));
    }
    var obstacle = namespace(nodes.get(0)).filterObstacle();
    if (obstacle.isPresent()) {
      throw new IllegalStateException(obstacle.get());
    }
  }

  /** Starts the process that keeps a namespace alive, and waits until the namespace exists. */
  private void keep(String name) throws IOException {
    var builder =
        new ProcessBuilder("unshare", "--net", "sh", "-c", "echo ready; exec cat")
            .redirectErrorStream(true);
    OrphanSweep.mark(builder.environment());
    var keeper = builder.start();
    keepers.put(name, keeper);
    var said = keeper.inputReader().readLine();
    if (!"ready".equals(said)) {
      throw new IOException(said == null ? "unshare exited without output" : said);
    }
  }

  /** Attaches the host. Interface names are unique, so creating one also reserves the subnet. */
  private void linkThisMachine() {
    var here = new NetworkNamespace("this machine", ProcessHandle.current().pid());
    int from = (int) (ProcessHandle.current().pid() % NETWORKS);
    for (int tried = 0; ; tried++) {
      number = (from + tried) % NETWORKS;
      var name = "ordeal" + number;
      var made =
          here.run(
              List.of("ip", "-batch", "-"),
              "link add %s type veth peer name outside netns %d%n"
                  .formatted(name, keeper(BRIDGE).pid()));
      if (made.code() == 0) {
        ip(here, "addr add %s1/24 dev %s%nlink set dev %s up%n".formatted(prefix(), name, name));
        return;
      }
      if (!made.said().contains("File exists") || tried == NETWORKS) {
        throw new IllegalStateException("ip: " + made.said());
      }
    }
  }

  private static void ip(NetworkNamespace namespace, String commands) {
    var ended = namespace.run(List.of("ip", "-batch", "-"), commands);
    if (ended.code() != 0) {
      throw new IllegalStateException("ip: " + ended.said());
    }
  }

  private String prefix() {
    return RANGE + number + ".";
  }

  private Process keeper(String name) {
    return Optional.ofNullable(keepers.get(name)).orElseThrow();
  }

  /** Returns the IP address of a node, which does not change across restarts. */
  String address(String node) {
    return prefix() + (FIRST_NODE + nodes.indexOf(node));
  }

  /** Returns the network namespace of a node. */
  NetworkNamespace namespace(String name) {
    return new NetworkNamespace(name, keeper(name).pid());
  }

  /** Returns a command prefix that runs a program in a node's namespace without forking. */
  List<String> enter(String node) {
    return List.of("nsenter", "--net=/proc/" + keeper(node).pid() + "/ns/net", "--");
  }

  /** Destroys the network. The nodes must have exited already. */
  @Override
  public void close() {
    keepers.values().forEach(Process::destroyForcibly);
    keepers.values().forEach(keeper -> keeper.onExit().join());
  }
}
