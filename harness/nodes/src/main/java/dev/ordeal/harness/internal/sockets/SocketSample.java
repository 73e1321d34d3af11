package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The sockets of this machine and of a cluster's nodes at one moment.
 *
 * @param isProxyPort whether a port belongs to the proxies of this JVM, to their API or to the
 *     agents
 */
public record SocketSample(
    LocalSockets local, Map<String, NodeSockets> nodes, IntPredicate isProxyPort) {
  /** A TCP connection. */
  record Connection(InetSocketAddress client, InetSocketAddress server) {
    static Connection openedBy(TcpSocket socket) {
      return new Connection(socket.local(), socket.remote());
    }

    static Connection acceptedBy(TcpSocket socket) {
      return new Connection(socket.remote(), socket.local());
    }
  }

  /** Returns how the sockets of a link's end are known. The clients run in the test's JVM. */
  NodeSockets.View view(String end) {
    NodeSockets node = nodes.get(end);
    return node == null ? NodeSockets.View.TEST_JVM : node.view();
  }

  /** Returns a node at a host's address other than loopback, on any port. */
  Optional<String> nodeOn(InetAddress host) {
    return nodes.entrySet().stream()
        .filter(any -> !host.isLoopbackAddress() && !host.isAnyLocalAddress())
        .filter(node ->
            node.getValue().addresses().stream().anyMatch(own -> host.equals(own.getAddress())))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns the node that an address reaches without a proxy. */
  Optional<String> nodeAt(InetSocketAddress address) {
    // Running services may share a process, so the earlier address of a node is the better match.
    String best = null;
    int rank = Integer.MAX_VALUE;
    for (var node : nodes.entrySet()) {
      var addresses = node.getValue().addresses();
      for (int i = 0; i < Math.min(rank, addresses.size()); i++) {
        var own = addresses.get(i);
        if (own.getPort() == 0
            ? own.getAddress().equals(address.getAddress())
            : local.leadsTo(address, own)) {
          best = node.getKey();
          rank = i;
        }
      }
    }
    return Optional.ofNullable(best);
  }

  /** Returns the node at an address, or else the nodes whose unknown ports may include it. */
  Stream<String> candidatesAt(InetSocketAddress address) {
    return nodeAt(address)
        .map(Stream::of)
        .orElseGet(() -> nodes.keySet().stream().filter(node -> mayBeUnknownPort(address, node)));
  }

  private boolean mayBeUnknownPort(InetSocketAddress address, String name) {
    NodeSockets node = Objects.requireNonNull(nodes.get(name));
    return node.hasUnknownPorts()
        && !isProxyPort.test(address.getPort())
        && node.addresses().stream().anyMatch(known -> local.mayAlsoServe(known, address));
  }

  /** Describes an address that belongs to no known node, as a socket of a candidate. */
  static String possible(InetSocketAddress address) {
    return "possible further address %s (if that is another server, add it as a Service.running)"
        .formatted(text(address));
  }

  static String text(InetSocketAddress address) {
    return address.getHostString() + ":" + address.getPort();
  }

  /**
   * Names a socket of a link's receiver that its sender may use, although no proxy carries it.
   *
   * @param hasDatagrams whether a local process has received UDP data since the previous sample
   */
  Optional<String> sideChannel(Link link, boolean hasDatagrams) {
    NodeSockets from = nodes.get(link.from());
    NodeSockets to = nodes.get(link.to());
    if (to == null) {
      return Optional.empty();
    } else if (from == null) {
      return local.unixSocketInUse(to).map(path -> "Unix socket " + path);
    }
    var sender = from.view() == NodeSockets.View.TEST_JVM ? local.ofThisJvm() : from;
    return sender
        .others()
        .to(to.others(), hasDatagrams && to.view() == NodeSockets.View.PROCESSES)
        .or(() ->
            undeclaredServers(from)
                .filter(server -> mayBeUnknownPort(server, link.to()))
                .findFirst()
                .map(SocketSample::possible));
  }

  /**
   * Returns the servers other than nodes and proxies to which a node is connected. A container's
   * neighbours are other containers, such as that of the proxies.
   */
  Stream<InetSocketAddress> undeclaredServers(NodeSockets sender) {
    return sender
        .servers()
        .filter(server -> !isProxyPort.test(server.getPort()) && nodeAt(server).isEmpty())
        .filter(server -> !sender.others().neighbours().contains(server.getHostString()));
  }

  /**
   * Returns whether the ends of a link have exchanged a packet directly. A container's ARP table
   * shows that even for short UDP exchanges, and for connections that ended with a reset.
   */
  boolean hadContact(Link link) {
    NodeSockets from = nodes.get(link.from());
    return from != null
        && from.others().neighbours().stream()
            .flatMap(host -> nodeAt(new InetSocketAddress(host, 0)).stream())
            .anyMatch(link.to()::equals);
  }

  /** Returns the links that an open connection bypasses. */
  public Set<Link> bypassed() {
    return Set.copyOf(direct(socket -> socket.key() != 0).values());
  }

  /** Returns the connections between nodes that some of their sockets show. */
  Map<Connection, Link> direct(Predicate<TcpSocket> isWanted) {
    var found = new HashMap<Connection, Link>();
    nodes.forEach((name, node) -> {
      var ports = node.ports();
      for (TcpSocket socket : node.sockets()) {
        var peer = nodeAt(socket.remote()).filter(other -> !other.equals(name));
        if (peer.isEmpty() || !isWanted.test(socket)) {
          continue;
        }
        // Only the side that closes first remembers a connection, so both sides count.
        if (ports.contains(socket.local().getPort())) {
          found.put(Connection.acceptedBy(socket), new Link(peer.get(), name));
        } else {
          found.put(Connection.openedBy(socket), new Link(name, peer.get()));
        }
      }
    });
    return found;
  }
}
