package dev.ordeal.harness.internal.sockets;

import com.sun.jna.Native;
import com.sun.jna.win32.StdCallLibrary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lists the sockets of Windows. It requests no owners of closed sockets, for which Wine would
 * search all processes.
 */
final class WindowsSockets {
  private static final int TCP_TABLE_OWNER_PID_LISTENER = 3;
  private static final int TCP_TABLE_OWNER_PID_CONNECTIONS = 4;
  private static final int UDP_TABLE_OWNER_PID = 1;
  private static final int AF_INET = 2;
  private static final int AF_INET6 = 23;
  private static final int ERROR_NOT_SUPPORTED = 50;
  private static final int ERROR_INSUFFICIENT_BUFFER = 122;
  private static final int ERROR_NO_DATA = 232;
  private static final int LISTEN = 2;
  private static final int FIN_WAIT2 = 7;
  private static final int TIME_WAIT = 11;

  private static final Layout MIB_TCPROW = new Layout(20, 4, 4, 12, 4, 0, false);
  private static final Layout MIB_TCP6ROW = new Layout(52, 16, 4, 28, 20, 0, false);
  private static final Layout MIB_TCPROW_OWNER_PID = new Layout(24, 4, 4, 12, 4, 0, true);
  private static final Layout MIB_TCP6ROW_OWNER_PID = new Layout(56, 16, 0, 24, 20, 48, true);

  /** The offset of a field that a row lacks. */
  private static final int NONE = -1;

  private static final Layout MIB_UDPROW_OWNER_PID = new Layout(12, 4, 0, NONE, 4, NONE, true);
  private static final Layout MIB_UDP6ROW_OWNER_PID = new Layout(28, 16, 0, NONE, 20, NONE, true);

  private static @Nullable WindowsSockets loaded;

  /**
   * The sizes and offsets in a row.
   *
   * @param port the offset of a port from its address
   * @param hasOwner whether the last field is a process id
   */
  private record Layout(
      int bytes, int hostBytes, int local, int remote, int port, int state, boolean hasOwner) {}

  /** The functions of iphlpapi.dll. */
  interface IpHelper extends StdCallLibrary {
    int GetTcpTable(byte[] table, int[] size, boolean isSorted);

    int GetTcp6Table(byte[] table, int[] size, boolean isSorted);

    int GetExtendedTcpTable(
        byte[] table, int[] size, boolean isSorted, int family, int tableClass, int reserved);

    int GetExtendedUdpTable(
        byte[] table, int[] size, boolean isSorted, int family, int tableClass, int reserved);
  }

  private final IpHelper library = Native.load("iphlpapi", IpHelper.class);
  private static volatile int capacity = 1 << 16;

  private boolean namesOwners;

  private WindowsSockets() {}

  /** Returns the listeners and the open connections. The key of a socket is its process. */
  static List<TcpSocket> withOwners() throws IOException {
    if (!instance().namesOwners) {
      throw new IOException("the TCP table does not name the owners of sockets");
    }
    return instance().owned(TCP_TABLE_OWNER_PID_CONNECTIONS, TCP_TABLE_OWNER_PID_LISTENER);
  }

  /** Wine 8 names the owners of only a few sockets, so that a node would seem to have none. */
  private boolean namesOwnListener() throws IOException {
    try (var own = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return owned(TCP_TABLE_OWNER_PID_LISTENER).stream()
          .anyMatch(row ->
              row.local().getPort() == own.getLocalPort() && row.key() == LocalSockets.THIS_JVM);
    }
  }

  private List<TcpSocket> owned(int... kinds) throws IOException {
    var sockets = new ArrayList<TcpSocket>();
    for (int kind : kinds) {
      for (int family : List.of(AF_INET, AF_INET6)) {
        sockets.addAll(
            read(
                family == AF_INET ? MIB_TCPROW_OWNER_PID : MIB_TCP6ROW_OWNER_PID,
                (table, size) -> library.GetExtendedTcpTable(table, size, false, family, kind, 0)));
      }
    }
    return sockets;
  }

  /** Returns the UDP sockets with their owners. Windows does not list their peers. */
  static List<TcpSocket> udp() throws IOException {
    var library = instance().library;
    var sockets = new ArrayList<TcpSocket>();
    for (int family : List.of(AF_INET, AF_INET6)) {
      sockets.addAll(
          read(
              family == AF_INET ? MIB_UDPROW_OWNER_PID : MIB_UDP6ROW_OWNER_PID,
              (table, size) ->
                  library.GetExtendedUdpTable(table, size, false, family, UDP_TABLE_OWNER_PID, 0)));
    }
    return sockets;
  }

  /** Returns the TCP sockets in all states, without their owners. */
  static List<TcpSocket> all() throws IOException {
    var library = instance().library;
    var sockets = new ArrayList<TcpSocket>();
    sockets.addAll(read(MIB_TCPROW, (table, size) -> library.GetTcpTable(table, size, false)));
    sockets.addAll(read(MIB_TCP6ROW, (table, size) -> library.GetTcp6Table(table, size, false)));
    return sockets;
  }

  private static synchronized WindowsSockets instance() throws IOException {
    if (loaded == null) {
      var table = Jna.load(WindowsSockets::new);
      table.namesOwners = table.namesOwnListener();
      loaded = table;
    }
    return loaded;
  }

  private static List<TcpSocket> read(Layout layout, ToIntBiFunction<byte[], int[]> call)
      throws IOException {
    var table = new byte[capacity];
    int[] size = {table.length};
    int error = call.applyAsInt(table, size);
    return switch (error) {
      case 0 -> parse(table, layout);
      case ERROR_NOT_SUPPORTED, ERROR_NO_DATA -> List.of();
      case ERROR_INSUFFICIENT_BUFFER -> {
        capacity = 2 * Math.max(size[0], table.length);
        yield read(layout, call);
      }
      default -> throw new IOException("reading a socket table failed with error " + error);
    };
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
              state == TIME_WAIT || !layout.hasOwner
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
