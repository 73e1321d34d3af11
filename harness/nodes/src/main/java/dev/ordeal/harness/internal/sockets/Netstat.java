package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.Command;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists the TCP connections on a system without proc(5): also closed ones, but without owners. */
final class Netstat {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** An address, its zone, and its port, which follows a dot on BSD and a colon on Linux. */
  private static final String END =
      "(\\d+(?:\\.\\d+){3}|\\p{XDigit}*:[\\p{XDigit}:.]*)(?:%\\w*)?[.:](\\d+) +";

  private static final Pattern ROW =
      Pattern.compile("tcp\\d* +\\d+ +\\d+ +" + END + END + "(\\w+)");
  private static final List<String> CLOSED = List.of("TIME_WAIT", "FIN_WAIT_2", "FIN_WAIT2");

  private Netstat() {}

  static List<TcpSocket> sockets(Platform platform) throws IOException {
    var program =
        platform.program("netstat").orElseThrow(() -> new IOException("netstat is not installed"));
    var command = new ProcessBuilder(program.toString(), "-anW");
    command.environment().put("LC_ALL", "C");
    var result = Command.run(TIMEOUT, command);
    if (!result.isSuccess()) {
      throw new IOException("netstat ended with exit code " + result.exitCode());
    }
    return parse(result.output());
  }

  static List<TcpSocket> parse(String output) {
    return output
        .lines()
        .map(ROW::matcher)
        .filter(Matcher::lookingAt)
        .map(row ->
            new TcpSocket(
                end(row, 1), end(row, 3), 0, TcpSocket.UNKNOWN_USER, CLOSED.contains(row.group(5))))
        .filter(socket -> !socket.local().isUnresolved() && !socket.remote().isUnresolved())
        .toList();
  }

  /** With brackets, a truncated IPv6 address stays unresolved, and causes no DNS query. */
  private static InetSocketAddress end(Matcher row, int group) {
    String host = row.group(group);
    return new InetSocketAddress(
        host.contains(":") ? "[" + host + "]" : host, Integer.parseInt(row.group(group + 1)));
  }
}
