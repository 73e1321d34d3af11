package dev.ordeal.toxiproxy.proxy.internal.packets;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Platform;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

/**
 * The calls of the Linux kernel that the JDK lacks, for TCP over IPv4. Only this class uses JNA.
 */
final class LinuxSockets {
  private static final int AF_INET = 2;
  private static final int AF_NETLINK = 16;
  private static final int SOCK_RAW = 3;
  private static final int NETLINK_SOCK_DIAG = 4;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int IPPROTO_IP = 0;
  private static final int IP_MINTTL = 21;
  private static final int HIGHEST_TTL = 255;

  private static final short SOCK_DIAG_BY_FAMILY = 20;
  private static final short NLM_F_REQUEST = 1;
  private static final byte IPPROTO_TCP = 6;
  private static final byte TCP_ESTABLISHED = 1;
  private static final byte TCP_FIN_WAIT1 = 4;
  private static final byte TCP_CLOSE_WAIT = 8;
  private static final int REQUEST_BYTES = 72;
  private static final int STATE_AT = 17;
  private static final int SEND_QUEUE_AT = 76;

  /** The functions of the C library. */
  interface Libc extends Library {
    int socket(int domain, int type, int protocol);

    int dup(int descriptor);

    int close(int descriptor);

    int getsockname(int descriptor, byte[] address, int[] length);

    int getpeername(int descriptor, byte[] address, int[] length);

    int setsockopt(int descriptor, int level, int name, int[] value, int length);

    NativeLong send(int descriptor, byte[] data, NativeLong length, int flags);

    NativeLong recv(int descriptor, byte[] data, NativeLong length, int flags);
  }

  private final Libc libc;
  private final int diagnosis;

  /**
   * Loads the C library, and opens a socket for the kernel's diagnosis that stays open.
   *
   * @throws UnsupportedOperationException on another operating system
   */
  LinuxSockets() {
    if (!Platform.isLinux()) {
      throw new UnsupportedOperationException("dropping packets needs Linux");
    }
    libc = Native.load(Platform.C_LIBRARY_NAME, Libc.class);
    diagnosis = libc.socket(AF_NETLINK, SOCK_RAW, NETLINK_SOCK_DIAG);
  }

  /** Looks up a socket of any process in this network namespace; see sock_diag(7). */
  synchronized SocketReport report(InetSocketAddress local, InetSocketAddress remote) {
    var request = ByteBuffer.allocate(REQUEST_BYTES).order(ByteOrder.nativeOrder());
    request.putInt(REQUEST_BYTES).putShort(SOCK_DIAG_BY_FAMILY).putShort(NLM_F_REQUEST).putLong(0);
    request.put((byte) AF_INET).put(IPPROTO_TCP).putShort((short) 0).putInt(-1);
    request.order(ByteOrder.BIG_ENDIAN);
    request.putShort((short) local.getPort()).putShort((short) remote.getPort());
    request.put(Arrays.copyOf(local.getAddress().getAddress(), 16));
    request.put(Arrays.copyOf(remote.getAddress().getAddress(), 16));
    // Any interface, and no cookie.
    request.putInt(0).putLong(-1);
    libc.send(diagnosis, request.array(), new NativeLong(REQUEST_BYTES), 0);
    var response = ByteBuffer.allocate(1024).order(ByteOrder.nativeOrder());
    var capacity = new NativeLong(response.capacity());
    long length = libc.recv(diagnosis, response.array(), capacity, MSG_DONTWAIT).longValue();
    if (length <= SEND_QUEUE_AT || response.getShort(4) != SOCK_DIAG_BY_FAMILY) {
      return new SocketReport(false, false);
    }
    byte state = response.get(STATE_AT);
    int queued = response.getInt(SEND_QUEUE_AT);
    // The FIN of a closed socket counts as one byte.
    return state == TCP_ESTABLISHED || state == TCP_CLOSE_WAIT
        ? new SocketReport(true, queued > 0)
        : new SocketReport(false, state == TCP_FIN_WAIT1 && queued > 1);
  }

  /**
   * Makes the kernel drop all packets for a socket of this process, and returns whether it does. It
   * requires a TTL that no packet has. A socket filter would need privileges on recent kernels.
   */
  boolean dropIncoming(InetSocketAddress local, InetSocketAddress remote) {
    for (String name : Objects.requireNonNullElse(new File("/dev/fd").list(), new String[0])) {
      int descriptor = Integer.parseInt(name);
      if (!joins(descriptor, local, remote)) {
        continue;
      }
      // Another thread may close the descriptor, and reuse its number for another socket.
      int copy = libc.dup(descriptor);
      try {
        return joins(copy, local, remote)
            && libc.setsockopt(copy, IPPROTO_IP, IP_MINTTL, new int[] {HIGHEST_TTL}, 4) == 0;
      } finally {
        libc.close(copy);
      }
    }
    return false;
  }

  private boolean joins(int descriptor, InetSocketAddress local, InetSocketAddress remote) {
    var address = new byte[128];
    return libc.getpeername(descriptor, address, new int[] {address.length}) == 0
        && is(address, remote)
        && libc.getsockname(descriptor, address, new int[] {address.length}) == 0
        && is(address, local);
  }

  /** The JDK's sockets usually have the IPv6 form of an IPv4 address. */
  private static boolean is(byte[] address, InetSocketAddress expected) {
    int host =
        ByteBuffer.wrap(address).order(ByteOrder.nativeOrder()).getShort(0) == AF_INET ? 4 : 20;
    return Short.toUnsignedInt(ByteBuffer.wrap(address).getShort(2)) == expected.getPort()
        && Arrays.equals(address, host, host + 4, expected.getAddress().getAddress(), 0, 4);
  }
}
