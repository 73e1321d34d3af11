package dev.ordeal.harness.internal.sockets;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What sock_diag(7) reports about a socket. The {@link TimeWaitTable} assumes one segment, at the
 * time of connecting.
 *
 * @param remote has port 0 if the socket was not connected, or was closed with a linger time of 0
 * @param segments the TCP segments with data, in both directions
 * @param sent when it last sent data, or else connected; for UDP, when it was closed
 * @param received likewise for received data
 */
record SocketReport(
    boolean isTcp,
    boolean isClosed,
    InetSocketAddress local,
    InetSocketAddress remote,
    long segments,
    Interval sent,
    Interval received) {
  static final short SOCK_DIAG_BY_FAMILY = 20;
  static final byte AF_INET = 2;
  static final byte AF_INET6 = 10;
  private static final int TCP_FIN_WAIT2 = 5;
  private static final int TCP_TIME_WAIT = 6;
  private static final int TCP_CLOSE = 7;
  private static final int IPPROTO_UDP = 17;
  private static final int INET_DIAG_INFO = 2;
  private static final int INET_DIAG_PROTOCOL = 10;

  // Offsets in nlmsghdr and the inet_diag_msg that follows it.
  private static final int TYPE = 4;
  private static final int FAMILY = 16;
  private static final int STATE = 17;
  private static final int PORTS = 20;
  private static final int ADDRESSES = 24;
  private static final int USER = 80;
  private static final int INODE = 84;
  private static final int ATTRIBUTES = 88;

  // Offsets in tcp_info.
  private static final int LAST_DATA_SENT = 44;
  private static final int LAST_DATA_RECV = 52;
  private static final int DATA_SEGS_IN = 152;
  private static final int DATA_SEGS_OUT = 156;

  /** Returns the sockets in a sequence of netlink messages that were created in an interval. */
  static List<SocketReport> parse(byte[] messages, Interval time) throws IOException {
    var reports = new ArrayList<SocketReport>();
    for (ByteBuffer message : split(messages)) {
      of(message, time).ifPresent(reports::add);
    }
    return reports;
  }

  /** Returns the sockets in a sequence of netlink messages as the rows of a table. */
  static List<TcpSocket> rows(byte[] messages) throws IOException {
    var rows = new ArrayList<TcpSocket>();
    for (ByteBuffer one : split(messages)) {
      boolean isClosed = one.get(STATE) == TCP_FIN_WAIT2 || one.get(STATE) == TCP_TIME_WAIT;
      rows.add(
          new TcpSocket(
              end(one, 0), end(one, 1), unsigned(one, INODE), unsigned(one, USER), isClosed));
    }
    return rows;
  }

  static List<ByteBuffer> split(byte[] messages) {
    var all = ByteBuffer.wrap(messages).order(ByteOrder.nativeOrder());
    var sockets = new ArrayList<ByteBuffer>();
    for (int at = 0; at < messages.length; at += aligned(all.getInt(at))) {
      if (all.getShort(at + TYPE) == SOCK_DIAG_BY_FAMILY) {
        sockets.add(all.slice(at, all.getInt(at)).order(all.order()));
      }
    }
    return sockets;
  }

  private static Optional<SocketReport> of(ByteBuffer message, Interval time) throws IOException {
    var local = end(message, 0);
    var remote = end(message, 1);
    if (attribute(message, ATTRIBUTES, INET_DIAG_PROTOCOL)
        .filter(one -> one.get(0) == IPPROTO_UDP)
        .isPresent()) {
      return Optional.of(new SocketReport(false, true, local, remote, 0, time, time));
    }
    return attribute(message, ATTRIBUTES, INET_DIAG_INFO)
        .filter(info -> info.limit() > DATA_SEGS_OUT)
        .map(info ->
            new SocketReport(
                true,
                message.get(STATE) == TCP_CLOSE,
                local,
                remote,
                unsigned(info, DATA_SEGS_IN) + unsigned(info, DATA_SEGS_OUT),
                time.minus(Duration.ofMillis(unsigned(info, LAST_DATA_SENT))),
                time.minus(Duration.ofMillis(unsigned(info, LAST_DATA_RECV)))));
  }

  private static InetSocketAddress end(ByteBuffer message, int index) throws IOException {
    var host = new byte[message.get(FAMILY) == AF_INET ? 4 : 16];
    message.get(ADDRESSES + 16 * index, host);
    int port = message.duplicate().order(ByteOrder.BIG_ENDIAN).getChar(PORTS + 2 * index);
    return new InetSocketAddress(InetAddress.getByAddress(host), port);
  }

  /** An attribute begins with its length and its type, of two bytes each. */
  static Optional<ByteBuffer> attribute(ByteBuffer message, int first, int type) {
    for (int at = first; at < message.limit(); at += aligned(message.getChar(at))) {
      if (message.getChar(at + 2) == type) {
        return Optional.of(message.slice(at + 4, message.getChar(at) - 4).order(message.order()));
      }
    }
    return Optional.empty();
  }

  private static int aligned(int length) {
    return (length + 3) & ~3;
  }

  static long unsigned(ByteBuffer info, int offset) {
    return Integer.toUnsignedLong(info.getInt(offset));
  }
}
