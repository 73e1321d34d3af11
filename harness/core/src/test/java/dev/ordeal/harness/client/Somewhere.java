package dev.ordeal.harness.client;

import dev.ordeal.harness.cluster.Node;
import java.net.InetSocketAddress;

/** A stub node for clients that never open a connection. */
record Somewhere() implements Node {
  @Override
  public String name() {
    return "n1";
  }

  @Override
  public InetSocketAddress address() {
    return new InetSocketAddress("127.0.0.1", 1);
  }

  @Override
  public Rpc rpc() {
    throw new UnsupportedOperationException();
  }
}
