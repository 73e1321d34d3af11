package dev.ordeal.harness.internal.sockets;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * The sockets of a node at one moment.
 *
 * @param pids its processes on this machine; of a container, only the first
 * @param sockets its TCP sockets
 * @param addresses where it is reached without a proxy; port 0 stands for all ports of a host
 */
public record NodeSockets(
    View view,
    List<Long> pids,
    List<TcpSocket> sockets,
    List<InetSocketAddress> addresses,
    SideChannels others) {
  /** How the sockets of a node are told from all others. */
  public enum View {
    /** By its network namespace, whose table also has its closed connections. */
    NAMESPACE,
    /** By the file descriptors of its processes. */
    PROCESSES,
    /** Not at all, because it shares a process with the proxies and the observers. */
    TEST_JVM,
    /** Not at all, because they cannot be read. */
    HIDDEN
  }

  /** Returns a node of which no socket is known. */
  public static NodeSockets unread(View view) {
    return new NodeSockets(view, List.of(), List.of(), List.of(), SideChannels.NONE);
  }

  /** Returns a node with tables of its own: those of TCP, and then those of UDP and ARP. */
  public static NodeSockets inNamespace(List<String> tables) {
    var tcp = tables.stream().takeWhile(line -> !SideChannels.beginsUdp(line)).toList();
    var udp = tables.subList(tcp.size(), tables.size());
    var others = new SideChannels(outward(udp), List.of(), SideChannels.neighbours(udp));
    return new NodeSockets(View.NAMESPACE, List.of(), outward(tcp), List.of(), others);
  }

  /** The loopback interface of a namespace leads to no other node. */
  private static List<TcpSocket> outward(List<String> table) {
    return TcpSocket.parse(table).stream()
        .filter(socket -> !socket.local().getAddress().isLoopbackAddress())
        .toList();
  }

  /** Returns a copy whose namespace is that of a process on this machine. */
  public NodeSockets ofProcess(long pid) {
    return new NodeSockets(view, List.of(pid), sockets, addresses, others);
  }

  /** Returns a copy that is also reached at the given addresses. */
  public NodeSockets at(List<InetSocketAddress> more) {
    var resolved = more.stream().filter(address -> !address.isUnresolved());
    return new NodeSockets(
        view, pids, sockets, Stream.concat(resolved, addresses.stream()).toList(), others);
  }
}
