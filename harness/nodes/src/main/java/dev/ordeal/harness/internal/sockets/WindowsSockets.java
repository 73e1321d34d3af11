package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.sockets.kernel.Kernel;
import dev.ordeal.harness.internal.sockets.kernel.WindowsTable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** Lists the sockets of Windows. The key of a socket is its process. */
final class WindowsSockets {
  private static final int AF_INET = 2;
  private static final int AF_INET6 = 23;
  private static final int LISTEN = 2;
  private static final int FIN_WAIT2 = 7;
  private static final int TIME_WAIT = 11;

  private static final Layout MIB_TCPROW_OWNER_PID = new Layout(24, 4, 4, 12, 4, 0);
  private static final Layout MIB_TCP6ROW_OWNER_PID = new Layout(56, 16, 0, 24, 20, 48);

  /** The offset of a field that a row lacks. */
  private static final int NONE = -1;

  private static final Layout MIB_UDPROW_OWNER_PID = new Layout(12, 4, 0, NONE, 4, NONE);
  private static final Layout MIB_UDP6ROW_OWNER_PID = new Layout(28, 16, 0, NONE, 20, NONE);

  /**
   * The sizes and offsets in a row, whose last field is a process id.
   *
   * @param port the offset of a port from its address
   */
  private record Layout(int bytes, int hostBytes, int local, int remote, int port, int state) {}

  private WindowsSockets() {}

  /** Returns the TCP sockets in all states. */
  static List<TcpSocket> tcp() throws IOException {
    return read(WindowsTable.TCP, MIB_TCPROW_OWNER_PID, MIB_TCP6ROW_OWNER_PID);
  }

  /** Returns the UDP sockets. Windows does not list their peers. */
  static List<TcpSocket> udp() throws IOException {
    return read(WindowsTable.UDP, MIB_UDPROW_OWNER_PID, MIB_UDP6ROW_OWNER_PID);
  }

  private static List<TcpSocket> read(WindowsTable table, Layout ipv4, Layout ipv6)
      throws IOException {
    var sockets = new ArrayList<>(parse(Kernel.get().windowsTable(table, AF_INET), ipv4));
    sockets.addAll(parse(Kernel.get().windowsTable(table, AF_INET6), ipv6));
    return sockets;
  }

  /** Returns the sockets in a table, which begins with its number of rows. */
  private static List<TcpSocket> parse(byte[] bytes, Layout layout) throws IOException {
    var table = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    var sockets = new ArrayList<TcpSocket>();
    for (int i = 0; i < table.getInt(0); i++) {
      int row = Integer.BYTES + i * layout.bytes;
      int state = layout.state == NONE ? LISTEN : table.getInt(row + layout.state);
      sockets.add(
          new TcpSocket(
              end(bytes, row + layout.local, layout),
              // The remote end of a listener is undefined.
              state == LISTEN ? new InetSocketAddress(0) : end(bytes, row + layout.remote, layout),
              state == TIME_WAIT
                  ? 0
                  : Integer.toUnsignedLong(table.getInt(row + layout.bytes - Integer.BYTES)),
              TcpSocket.UNKNOWN_USER,
              state == TIME_WAIT || state == FIN_WAIT2));
    }
    return sockets;
  }

  private static InetSocketAddress end(byte[] table, int at, Layout layout) throws IOException {
    var host = new byte[layout.hostBytes];
    int port = ByteBuffer.wrap(table).get(at, host).getChar(at + layout.port);
    return new InetSocketAddress(InetAddress.getByAddress(host), port);
  }
}
