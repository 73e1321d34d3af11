package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Assigns the addresses on which child processes listen. */
final class Homes implements AutoCloseable {
  private static final HostPort NOWHERE = new HostPort(LoopbackPorts.HOST, 0);

  /** The main port of a node that has its own IP address. */
  static final int FIRST_PORT = 7_000;

  private final LoopbackPorts free;
  private final List<String> ports;
  private final Map<String, Map<String, HostPort>> byNode = new ConcurrentHashMap<>();
  private volatile Optional<NodeNetwork> network = Optional.empty();
  private volatile boolean ownsNetwork;

  /** Creates an empty assignment for nodes that have these ports. */
  Homes(List<String> ports, LoopbackPorts free) {
    this.ports = ports;
    this.free = free;
  }

  /** Gives each node its own IP address. After that, only clients connect through proxies. */
  void spreadOver(List<String> nodes) {
    network = Optional.of(NodeNetwork.open(nodes, Platform.current()));
    ownsNetwork = true;
  }

  /** Uses the IP addresses in the network of another service, which also closes it. */
  void join(NodeNetwork shared) {
    network = Optional.of(shared);
  }

  /** Makes a port that a node has just opened or closed look the same from this JVM. */
  void refresh(String node) {
    network.ifPresent(own -> own.refresh(node));
  }

  /** Returns the network of the nodes, if they have their own IP addresses. */
  Optional<NodeNetwork> network() {
    return network;
  }

  /** Assigns free ports to a node, replacing any that it had. */
  void give(String node) {
    var given = new LinkedHashMap<String, HostPort>();
    ports.forEach(port -> given.put(port, home(node, port)));
    byNode.put(node, given);
  }

  /** A node with its own IP address can use fixed port numbers. */
  private HostPort home(String node, String port) {
    return network
        .map(own -> new HostPort(own.address(node), FIRST_PORT + ports.indexOf(port)))
        .orElseGet(free::take);
  }

  /** Returns the address of a node's port. */
  HostPort of(String node, String port) {
    return byNode.getOrDefault(node, Map.of()).getOrDefault(port, NOWHERE);
  }

  /** Returns the addresses of all ports of a node. */
  Collection<HostPort> allOf(String node) {
    return byNode.getOrDefault(node, Map.of()).values();
  }

  @Override
  public void close() {
    network.filter(any -> ownsNetwork).ifPresent(NodeNetwork::close);
  }
}
