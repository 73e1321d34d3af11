package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.packets.NetworkNamespace;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A private network in which each node has its own IP address. Each node has a network namespace,
 * and one more namespace holds the bridge that connects them. An {@link Uplink} connects this JVM.
 */
public final class NodeNetwork implements AutoCloseable {
  private static final int FIRST_NODE = 10;
  private static final String BRIDGE = "the bridge";
  private static final String CANNOT = "cannot give the nodes their own IP addresses";

  private final Platform platform;
  private final Uplink uplink;
  private final Map<String, NamespaceKeeper> keepers = new LinkedHashMap<>();
  private final Map<String, NetworkNamespace> namespaces = new LinkedHashMap<>();

  private NodeNetwork(Platform platform, Uplink uplink) {
    this.platform = platform;
    this.uplink = uplink;
  }

  /**
   * Creates the network.
   *
   * @throws SetupFailure if a prerequisite is missing on the platform
   */
  public static NodeNetwork open(List<String> nodes, Platform platform) {
    var support = new PacketSupport(platform);
    var obstacle = support.obstacle();
    if (obstacle.isPresent()) {
      throw new SetupFailure(CANNOT + ": " + obstacle.get());
    }
    var network = new NodeNetwork(platform, support.uplink());
    try {
      network.make(nodes);
      return network;
    } catch (IOException | IllegalStateException failure) {
      network.close();
      throw new SetupFailure(CANNOT + " (" + failure.getMessage() + "): " + support.fix(), failure);
    }
  }

  private void make(List<String> nodes) throws IOException {
    var hub = keep(BRIDGE, uplink.createHub());
    hub.require("ip link add hub type bridge; ip link set dev hub up");
    var prefix = uplink.attach(hub);
    for (String node : nodes) {
      var keeper = keep(node, uplink.createNode(hub));
      var address = prefix + (FIRST_NODE + nodes.indexOf(node));
      // The name of an interface has at most 15 characters.
      var port = "to-" + nodes.indexOf(node);
      hub.require("ip link add " + port + " type veth peer name eth0 netns " + keeper.pid());
      hub.require("ip link set dev " + port + " master hub up");
      keeper.require("ip addr add " + address + "/24 dev eth0; ip link set dev eth0 up");
      namespaces.put(node, NetworkNamespace.open(node, address, keeper.shell()));
    }
  }

  private NamespaceKeeper keep(String name, List<String> create) throws IOException {
    var keeper = new NamespaceKeeper(name, create, platform);
    keepers.put(name, keeper);
    keeper.require(uplink.preparation());
    return keeper;
  }

  private NamespaceKeeper keeper(String name) {
    return Objects.requireNonNull(keepers.get(name), name);
  }

  /** Returns the IP address of a node, which does not change across restarts. */
  public String address(String node) {
    return Objects.requireNonNull(namespaces.get(node), node).address();
  }

  /** Returns the network namespace of each node. */
  public Map<String, NetworkNamespace> namespaces() {
    return Map.copyOf(namespaces);
  }

  /** Returns a command prefix that runs a program in a node's namespace without forking. */
  List<String> enter(String node) {
    return uplink.enter(keeper(node));
  }

  /** Makes the ports on which a node listens now, and no others, reachable from this JVM. */
  void refresh(String node) {
    uplink.refresh(address(node), keeper(node));
  }

  /** Returns why this JVM can no longer reach the nodes, or empty if it can. */
  Optional<String> broken() {
    return uplink.broken();
  }

  /** Destroys the network. The nodes must have exited already. */
  @Override
  public void close() {
    uplink.close();
    keepers.values().forEach(NamespaceKeeper::close);
  }
}
