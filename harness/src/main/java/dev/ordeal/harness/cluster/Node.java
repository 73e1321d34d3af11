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

  /** Returns a new connection for newline-delimited JSON messages. It works on every backend. */
  Rpc rpc();
}
