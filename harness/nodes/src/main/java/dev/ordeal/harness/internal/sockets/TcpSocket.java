package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.platform.Proc;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A row of a TCP socket table.
 *
 * @param key identifies the socket among those of its owner; 0 if no process has it open, as in the
 *     minute for which the kernel remembers a closed connection
 * @param user the id of the user who created it
 * @param isClosed whether it is in the state TIME_WAIT, or in FIN_WAIT2 before that
 */
public record TcpSocket(
    InetSocketAddress local, InetSocketAddress remote, long key, long user, boolean isClosed) {
  /** The user of a socket on a system without proc(5). */
  static final long UNKNOWN_USER = -1;

  /** The names of the tables in proc(5). A kernel without IPv6 has only the first. */
  private static final List<String> TABLES = List.of("tcp", "tcp6");

  private static final List<String> CLOSED_STATES = List.of("05", "06");

  private static final Pattern ROW =
      Pattern.compile(
          " *\\d+: (\\p{XDigit}+):(\\p{XDigit}+) (\\p{XDigit}+):(\\p{XDigit}+)"
              + " +(\\S+)(?: +\\S+){3} +(\\d+) +\\S+ +(\\d+)");

  /** Returns the lines of the tables of a process's network namespace. */
  public static List<String> tables(Proc proc, long pid) {
    return TABLES.stream().flatMap(table -> proc.lines(pid + "/net/" + table).stream()).toList();
  }

  /**
   * Returns whether a line of proc(5) has that state. No other field has a leading zero and two
   * digits.
   */
  static boolean isInTimeWait(String row) {
    return row.contains(" 06 ");
  }

  /** Returns the sockets in lines of proc(5). */
  public static List<TcpSocket> parse(List<String> lines) {
    return lines.stream()
        .map(ROW::matcher)
        .filter(Matcher::lookingAt)
        .map(row ->
            new TcpSocket(
                end(row, 1),
                end(row, 3),
                Long.parseLong(row.group(7)),
                Long.parseLong(row.group(6)),
                CLOSED_STATES.contains(row.group(5))))
        .toList();
  }

  /** An IPv4-mapped address becomes plain IPv4, so that both ends of a connection agree. */
  private static InetSocketAddress end(Matcher row, int group) {
    String words = row.group(group);
    var bytes = ByteBuffer.allocate(words.length() / 2).order(ByteOrder.nativeOrder());
    for (int at = 0; at < words.length(); at += 8) {
      bytes.putInt(Integer.parseUnsignedInt(words, at, at + 8, 16));
    }
    try {
      return new InetSocketAddress(
          InetAddress.getByAddress(bytes.array()), Integer.parseInt(row.group(group + 1), 16));
    } catch (UnknownHostException wrongLength) {
      throw new UncheckedIOException(wrongLength);
    }
  }

  boolean isListening() {
    return remote.getPort() == 0;
  }
}
