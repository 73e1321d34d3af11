package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.client.TcpRpc;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.links.LinkLayout;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * A node that clients reach through dedicated proxies.
 *
 * @param addresses the addresses of the proxies, by port name
 */
public record ProxiedNode(String name, Map<String, InetSocketAddress> addresses) implements Node {

  /** Copies the addresses. */
  public ProxiedNode {
    addresses = Map.copyOf(addresses);
  }

  /** Returns a node whose named ports are reached through the given proxies. */
  public static ProxiedNode of(
      String name, Collection<String> ports, Function<String, HostPort> proxies) {
    var addresses = new LinkedHashMap<String, InetSocketAddress>();
    for (String port : ports) {
      var proxy = proxies.apply(port);
      addresses.put(port, new InetSocketAddress(proxy.host(), proxy.port()));
    }
    return new ProxiedNode(name, addresses);
  }

  @Override
  public InetSocketAddress address() {
    return address(LinkLayout.FIRST);
  }

  @Override
  public InetSocketAddress address(String port) {
    var address = addresses.get(port);
    return address == null ? Node.super.address(port) : address;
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
