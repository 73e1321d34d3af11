package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.platform.Proc;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The signs that a node may communicate past the TCP proxies, although no socket names the peer.
 *
 * @param udp its UDP sockets, whose rows have the same columns as those of TCP
 * @param unix the paths at which it has accepted a connection on a Unix domain socket
 * @param neighbours the addresses in the ARP table of its own network namespace: the hosts with
 *     which it has exchanged any packet
 */
public record SideChannels(List<TcpSocket> udp, List<String> unix, List<String> neighbours) {
  static final SideChannels NONE = new SideChannels(List.of(), List.of(), List.of());

  /** The first port that Linux assigns by default to a socket that names none. */
  private static final int EPHEMERAL = 32_768;

  /** A connected socket with a path. Only the server's end has one. */
  private static final Pattern ACCEPTED = Pattern.compile("(?:\\S+ +){4}0001 03 +(\\d+) (.+)");

  /** A row of an ARP table whose host has responded. */
  private static final Pattern RESOLVED = Pattern.compile("([\\d.]+) +0x1 +0x2 .*");

  /** Returns the lines of the UDP tables of a process's network namespace. */
  public static List<String> udpTables(Proc proc, long pid) {
    return Stream.of("udp", "udp6")
        .flatMap(one -> proc.lines(pid + "/net/" + one).stream())
        .toList();
  }

  /** Returns whether a line is the header of a UDP table. */
  static boolean beginsUdp(String line) {
    return line.contains("drops");
  }

  /** Returns the sockets in lines of proc(5) whose keys pass a test. */
  static SideChannels of(List<String> udp, List<String> unix, LongPredicate isOwn) {
    return new SideChannels(
        TcpSocket.parse(udp).stream()
            .filter(socket -> isOwn.test(socket.key()) && !socket.local().equals(socket.remote()))
            .toList(),
        unix.stream()
            .map(ACCEPTED::matcher)
            .filter(Matcher::matches)
            .filter(row -> isOwn.test(Long.parseLong(row.group(1))))
            .map(row -> row.group(2))
            .toList(),
        List.of());
  }

  /** Returns the neighbours in lines of proc(5). */
  static List<String> neighbours(List<String> arp) {
    return arp.stream()
        .map(RESOLVED::matcher)
        .filter(Matcher::matches)
        .map(row -> row.group(1))
        .toList();
  }

  /** Names a socket of the receiver to which this node may be sending. */
  Optional<String> to(SideChannels receiver) {
    return receiver.udp.stream()
        .filter(TcpSocket::isListening)
        .map(socket -> socket.local().getPort())
        .filter(port -> udp.stream().anyMatch(own -> mayReach(own, port)))
        .min(Integer::compare)
        .map(port -> "UDP port " + port)
        .or(() -> receiver.unix.stream().sorted().findFirst().map(path -> "Unix socket " + path));
  }

  /** An ephemeral port is that of a client, such as a DNS resolver, unless both nodes share it. */
  private static boolean mayReach(TcpSocket own, int port) {
    return own.isListening()
        ? port < EPHEMERAL || own.local().getPort() == port
        : own.remote().getPort() == port;
  }
}
