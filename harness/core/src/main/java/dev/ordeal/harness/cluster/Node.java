package dev.ordeal.harness.cluster;

import dev.ordeal.harness.client.Rpc;
import java.net.InetSocketAddress;

/** A node of a cluster, as clients see it. */
public interface Node {

  /** Returns the name, which is unique in the cluster: {@code n1}, {@code n2} and so on. */
  String name();

  /**
   * Returns the address to which clients connect. It does not change when the node restarts.
   *
   * @throws UnsupportedOperationException for a simulated node, which only {@link #rpc} can reach
   */
  InetSocketAddress address();

  /** Returns {@link #address()} as a host and port, which prints as {@code 127.0.0.1:4001}. */
  default HostPort hostPort() {
    return new HostPort(address().getHostString(), address().getPort());
  }

  /**
   * Returns the address at which clients reach an additional named port of this node.
   *
   * @throws IllegalArgumentException if the backend has no port with this name
   */
  default InetSocketAddress address(String port) {
    throw new IllegalArgumentException(
        name() + " has no port named " + port + ": declare the port on the backend");
  }

  /**
   * Returns an address at which this JVM reaches the main port of a node of the same cluster,
   * bypassing all network faults. Use it to observe or prepare the system, not for the operations
   * under test. It may change when that node restarts.
   *
   * @param name the name of a node, or of a service, which stands for its first node
   * @throws IllegalArgumentException if there is no such node or service
   * @throws UnsupportedOperationException if the nodes have no addresses, as in a simulation
   */
  default HostPort direct(String name) {
    return direct(name, "");
  }

  /** Returns the address of a named port, as {@link #direct(String)} does for the main port. */
  default HostPort direct(String name, String port) {
    throw new UnsupportedOperationException(
        name() + " has no direct address for " + name + ": this requires a cluster of real nodes");
  }

  /**
   * Returns the object that {@code Service.stub} has created for this node's stack. Each copy of a
   * stack has its own, so do not keep the result in a field that copies share.
   *
   * @param service the name of the stub's service
   * @throws IllegalArgumentException if the stack has no stub with this name and type
   */
  default <T> T stub(String service, Class<T> type) {
    throw new IllegalArgumentException(service + " is not a stub: declare it with Service.stub");
  }

  /**
   * Replaces the {@linkplain NodePlace#fill placeholders} in a text with the values that this
   * node's command received. A setup hook can thus obtain the addresses under which nodes must know
   * each other, as in {@code fill("${db.advertised.addresses}")}.
   *
   * @throws SetupFailure if a placeholder is unknown
   * @throws UnsupportedOperationException unless Ordeal has started this node as a process or
   *     container
   */
  default String fill(String text) {
    throw new UnsupportedOperationException(
        name() + " has no placeholders: Ordeal did not start it as a process or container");
  }

  /**
   * Waits until this node's cluster has a leader, and returns the leader. It is meant for setup
   * hooks. The time limit is the start timeout of the nodes that can lead.
   *
   * @throws SetupFailure if no leader is declared, or if none appears in time
   * @throws UnsupportedOperationException for a simulated node, whose time does not pass in a hook
   */
  default Node awaitLeader() throws InterruptedException {
    throw new UnsupportedOperationException(
        name() + " cannot wait for a leader: this requires a cluster of real nodes");
  }

  /** Returns a new connection for newline-delimited JSON messages. It works on every backend. */
  Rpc rpc();
}
