package dev.ordeal.toxiproxy.proxy.internal.packets;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.ordeal.toxiproxy.internal.libc.Libc;
import java.io.File;
import java.lang.foreign.Arena;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

/** Inspects and changes the TCP sockets of Linux over IPv4, as the JDK cannot. */
final class LinuxSockets {
  private static final int AF_INET = 2;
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

  private final int diagnosis;

  /**
   * Opens a socket for the kernel's diagnosis that stays open.
   *
   * @throws UnsupportedOperationException on another operating system
   */
  LinuxSockets() {
    if (!System.getProperty("os.name").equals("Linux")) {
      throw new UnsupportedOperationException("dropping packets needs Linux");
    }
    diagnosis = Libc.sockDiag();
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
    var response = ByteBuffer.wrap(exchange(request.array())).order(ByteOrder.nativeOrder());
    if (response.limit() <= SEND_QUEUE_AT || response.getShort(4) != SOCK_DIAG_BY_FAMILY) {
      return new SocketReport(false, false);
    }
    byte state = response.get(STATE_AT);
    int queued = response.getInt(SEND_QUEUE_AT);
    // The FIN of a closed socket counts as one byte.
    return state == TCP_ESTABLISHED || state == TCP_CLOSE_WAIT
        ? new SocketReport(true, queued > 0)
        : new SocketReport(false, state == TCP_FIN_WAIT1 && queued > 1);
  }

  private byte[] exchange(byte[] request) {
    try (var arena = Arena.ofConfined()) {
      Libc.send(diagnosis, arena.allocateFrom(JAVA_BYTE, request));
      var response = arena.allocate(1024);
      int length = Libc.receiveNow(diagnosis, response);
      return response.asSlice(0, Math.max(0, length)).toArray(JAVA_BYTE);
    }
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
      int copy = Libc.duplicate(descriptor);
      try {
        return joins(copy, local, remote)
            && Libc.setOption(copy, IPPROTO_IP, IP_MINTTL, HIGHEST_TTL);
      } finally {
        Libc.close(copy);
      }
    }
    return false;
  }

  private static boolean joins(int descriptor, InetSocketAddress local, InetSocketAddress remote) {
    return is(Libc.remoteAddress(descriptor), remote) && is(Libc.localAddress(descriptor), local);
  }

  /** The JDK's sockets usually have the IPv6 form of an IPv4 address. */
  private static boolean is(byte[] address, InetSocketAddress expected) {
    int host =
        ByteBuffer.wrap(address).order(ByteOrder.nativeOrder()).getShort(0) == AF_INET ? 4 : 20;
    return Short.toUnsignedInt(ByteBuffer.wrap(address).getShort(2)) == expected.getPort()
        && Arrays.equals(address, host, host + 4, expected.getAddress().getAddress(), 0, 4);
  }
}
