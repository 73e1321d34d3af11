package dev.ordeal.workloads;

import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import java.net.InetSocketAddress;

/** A stub node that has only a name, and a made-up direct address for each service. */
record DirectNode(String name) implements Node {
  @Override
  public HostPort direct(String service, String port) {
    return new HostPort(service + port, 5432);
  }

  @Override
  public InetSocketAddress address() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Rpc rpc() {
    throw new UnsupportedOperationException();
  }
}
