package dev.ordeal.harness.cluster.running;

import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.client.TcpRpc;
import dev.ordeal.harness.cluster.Node;
import java.net.InetSocketAddress;
import java.util.Optional;

/** A node that Ordeal did not start. If it has an address, clients reach it through a proxy. */
record RunningNode(String name, Optional<InetSocketAddress> proxy) implements Node {

  @Override
  public InetSocketAddress address() {
    return proxy.orElseThrow(
        () ->
            new UnsupportedOperationException(
                name
                    + " is in the test's JVM and has no address: call the library directly from the"
                    + " client"));
  }

  @Override
  public Rpc rpc() {
    return new TcpRpc(name, address());
  }

  @Override
  public String toString() {
    return name;
  }
}
