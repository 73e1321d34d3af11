package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.client.TcpRpc;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.links.LinkLayout;
import java.net.InetSocketAddress;

/**
 * A node whose addresses bypass the links of the clients. Traffic to it neither meets their faults,
 * nor counts as the traffic that confirms one.
 */
record DirectNode(Node node, ClusterParts parts) implements Node {

  @Override
  public String name() {
    return node.name();
  }

  @Override
  public InetSocketAddress address() {
    return address(LinkLayout.FIRST);
  }

  @Override
  public InetSocketAddress address(String port) {
    // Rejects a port that does not exist.
    var _ = node.address(port);
    var direct = parts.visit(name()).address(name(), port);
    return new InetSocketAddress(direct.host(), direct.port());
  }

  @Override
  public HostPort direct(String name, String port) {
    return node.direct(name, port);
  }

  @Override
  public <T> T stub(String service, Class<T> type) {
    return node.stub(service, type);
  }

  @Override
  public String fill(String text) {
    return node.fill(text);
  }

  @Override
  public Rpc rpc() {
    return new TcpRpc(name(), address());
  }

  @Override
  public String toString() {
    return name();
  }
}
