package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.sockets.SocketSample.Connection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts, from one sample to the next, the direct connections to each node that neither a node nor
 * a proxy is known to own.
 */
final class Strays {
  private final ProxiedLinks links;

  private final Map<String, Long> lookups = new HashMap<>();
  private final Map<String, Long> newLookups = new HashMap<>();
  private Set<Connection> closed = Set.of();
  private Set<TcpSocket> held = Set.of();

  Strays(ProxiedLinks links) {
    this.links = links;
  }

  /** Returns how many were closed since the previous call, less one for each address lookup. */
  Map<String, Long> closed(SocketSample sample) {
    var counts = new HashMap<String, Long>();
    var now = new HashSet<Connection>();
    for (TcpSocket socket : sample.local().all()) {
      for (var one : List.of(Connection.openedBy(socket), Connection.acceptedBy(socket))) {
        if (socket.key() == 0 && now.add(one) && !closed.contains(one)) {
          count(counts, sample, one);
        }
      }
    }
    closed = now;
    for (String node : sample.nodes().keySet()) {
      long total = links.lookups(node);
      long added = total - lookups.getOrDefault(node, 0L);
      counts.merge(node, -added, Long::sum);
      newLookups.put(node, added);
      lookups.put(node, total);
    }
    return counts;
  }

  /** Returns the lookups of all other nodes that the last call of {@link #closed} counted. */
  long lookupsExcept(String node) {
    return newLookups.values().stream().mapToLong(count -> count).sum()
        - newLookups.getOrDefault(node, 0L);
  }

  /** Returns how many this JVM has held open since the previous call. */
  Map<String, Long> held(SocketSample sample) {
    var counts = new HashMap<String, Long>();
    var now = Set.copyOf(sample.local().of(List.of(LocalSockets.THIS_JVM)).sockets());
    for (TcpSocket socket : now) {
      if (held.contains(socket) && !socket.isListening()) {
        count(counts, sample, Connection.openedBy(socket));
      }
    }
    held = now;
    return counts;
  }

  private void count(Map<String, Long> counts, SocketSample sample, Connection connection) {
    sample
        .nodeAt(connection.server())
        .filter(
            any -> !links.isOfProxy(connection.client().getPort(), connection.server().getPort()))
        .ifPresent(node -> counts.merge(node, 1L, Long::sum));
  }
}
