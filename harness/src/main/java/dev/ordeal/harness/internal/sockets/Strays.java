package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.sockets.SocketSample.Connection;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Counts, from one sample to the next, the direct connections to each node that no node is known to
 * own. A proxy opens one for each that it accepts, so those are subtracted.
 */
final class Strays {
  private final ProxiedLinks links;
  private final Map<InetSocketAddress, String> entrances;
  private final Map<String, Long> lookups = new HashMap<>();
  private Set<Connection> closed = Set.of();
  private Set<TcpSocket> held = Set.of();

  Strays(ProxiedLinks links) {
    this.links = links;
    this.entrances = links.entrances();
  }

  /** Returns how many were closed since the previous call, less one for each address lookup. */
  Map<String, Long> closed(SocketSample sample) {
    var counts = new HashMap<String, Long>();
    var now = new HashSet<Connection>();
    for (TcpSocket socket : sample.local().all()) {
      for (var one : List.of(Connection.openedBy(socket), Connection.acceptedBy(socket))) {
        if (socket.key() == 0 && now.add(one) && !closed.contains(one)) {
          count(counts, sample.nodeAt(one.server()), one.server());
        }
      }
    }
    closed = now;
    for (String node : sample.nodes().keySet()) {
      long total = links.lookups(node);
      counts.merge(node, lookups.getOrDefault(node, 0L) - total, Long::sum);
      lookups.put(node, total);
    }
    return counts;
  }

  /** Returns how many this JVM has held open since the previous call. */
  Map<String, Long> held(SocketSample sample) {
    var counts = new HashMap<String, Long>();
    var now = Set.copyOf(sample.local().of(List.of(LocalSockets.THIS_JVM)).sockets());
    for (TcpSocket socket : now) {
      if (held.contains(socket) && !socket.isListening()) {
        count(counts, sample.nodeAt(socket.remote()), socket.local());
      }
    }
    held = now;
    return counts;
  }

  private void count(
      Map<String, Long> counts, Optional<String> reached, InetSocketAddress acceptor) {
    reached.ifPresent(node -> counts.merge(node, 1L, Long::sum));
    Optional.ofNullable(entrances.get(acceptor))
        .ifPresent(node -> counts.merge(node, -1L, Long::sum));
  }
}
