package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.client.TcpRpc;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.links.LinkLayout;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** A node of a {@link ServiceCluster}, which clients reach through proxies. */
final class ServiceNode implements Node {
  private final String name;
  private final ClusterParts parts;
  private final Supplier<Optional<LeaderWait>> leader;
  private final Map<String, InetSocketAddress> addresses = new HashMap<>();

  ServiceNode(String name, ClusterParts parts, Supplier<Optional<LeaderWait>> leader) {
    this.leader = leader;
    this.name = name;
    this.parts = parts;
    for (String port : parts.topology().of(name).ports()) {
      var proxy = parts.wiring().entrance(Network.CLIENTS, name, port);
      addresses.put(port, new InetSocketAddress(proxy.host(), proxy.port()));
    }
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public InetSocketAddress address() {
    return address(LinkLayout.FIRST);
  }

  @Override
  public InetSocketAddress address(String port) {
    requirePort(name, port);
    return Objects.requireNonNull(addresses.get(port));
  }

  @Override
  public HostPort direct(String nodeOrService, String port) {
    var node = parts.topology().firstNode(nodeOrService);
    requirePort(node, port);
    parts.addressing().disclose(node);
    return parts.visit(node).address(node, port);
  }

  @Override
  public <T> T stub(String service, Class<T> type) {
    Object stub =
        parts
            .host(parts.topology().firstNode(service))
            .stub()
            .orElseGet(() -> Node.super.stub(service, type));
    if (!type.isInstance(stub)) {
      throw new IllegalArgumentException(
          "the stub %s is a %s, not a %s"
              .formatted(service, stub.getClass().getName(), type.getName()));
    }
    return type.cast(stub);
  }

  @Override
  public String fill(String text) {
    return parts
        .host(name)
        .lastPlace(name)
        .map(place -> place.fill(text))
        .orElseGet(() -> Node.super.fill(text));
  }

  @Override
  public Node awaitLeader() throws InterruptedException {
    return leader
        .get()
        .orElseThrow(() ->
            new SetupFailure(
                "cannot wait for a leader, because none is declared: add .leaderWhen(...) to"
                    + " the service or backend"))
        .await();
  }

  private void requirePort(String node, String port) {
    var service = parts.topology().of(node);
    if (service.ports().isEmpty()) {
      throw new UnsupportedOperationException(
          service.isStarted()
              ? node + " has no port: declare one with .port(...), or connect to another service"
              : node
                  + " is in the test's JVM and has no address: call the library directly from the"
                  + " client");
    } else if (!service.ports().contains(port)) {
      throw new IllegalArgumentException(
          node + " has no port named " + port + ": declare the port on the backend");
    }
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
