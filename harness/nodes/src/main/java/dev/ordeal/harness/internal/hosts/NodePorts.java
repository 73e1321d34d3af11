package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.internal.packets.Shell;
import dev.ordeal.harness.internal.sockets.TcpSocket;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The ports and connections of a node on a host at one moment.
 *
 * @param outgoing the TCP connections that the node has made to other machines
 * @param isPartial whether the sockets of one of its processes cannot be read
 * @param hasStrays whether its host has ever sent a packet to a node's port that no rule matches
 */
record NodePorts(
    Set<Port> listening, List<TcpSocket> outgoing, boolean isPartial, boolean hasStrays) {
  /** A port of {@code tcp} or {@code udp}. */
  record Port(String protocol, int number) {}

  static NodePorts of(HostConnection host, String node) {
    var lines = host.require("list ports", "sockets " + Shell.quoteText(node)).lines().toList();
    var listening =
        lines.stream()
            .filter(line -> line.matches("(tcp|udp) \\d+"))
            .map(line -> new Port(line.substring(0, 3), Integer.parseInt(line.substring(4))))
            .collect(Collectors.toSet());
    var outgoing =
        TcpSocket.parse(lines).stream()
            .filter(one -> !one.remote().getAddress().isLoopbackAddress())
            .filter(one -> !one.remote().getAddress().equals(one.local().getAddress()))
            .toList();
    return new NodePorts(listening, outgoing, lines.contains("hidden"), lines.contains("stray"));
  }
}
