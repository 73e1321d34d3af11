package dev.ordeal.harness.internal.sockets;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;

/**
 * A netlink socket for sock_diag(7), for which the JDK has no class. Only {@link #await} is
 * thread-safe.
 */
final class Netlink implements AutoCloseable {
  private static final short AF_NETLINK = 16;
  private static final int SOCK_RAW = 3;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int NETLINK_SOCK_DIAG = 4;
  private static final int SOL_SOCKET = 1;
  private static final int SO_RCVBUF = 8;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int EAGAIN = 11;

  /** POLLIN in both halves of the word that has {@code events} and {@code revents}. */
  private static final int READABLE = 0x10001;

  /** The requested size of the kernel's buffer, which {@code net.core.rmem_max} limits. */
  private static final int KERNEL_BYTES = 8 << 20;

  private static final int MAX_BYTES = 32 << 20;

  /** The functions of the C library. */
  interface Libc extends Library {
    int socket(int domain, int type, int protocol);

    int setsockopt(int descriptor, int level, int name, int[] value, int length);

    int bind(int descriptor, byte[] address, int length);

    NativeLong send(int descriptor, byte[] data, NativeLong length, int flags);

    NativeLong recv(int descriptor, ByteBuffer data, NativeLong length, int flags);

    int poll(int[] request, NativeLong count, int millis);

    int close(int descriptor);
  }

  private final Libc libc = Native.load("c", Libc.class);
  private final ByteBuffer datagram = ByteBuffer.allocateDirect(1 << 16);
  private volatile int descriptor = -1;

  private Netlink() {}

  /**
   * Opens a socket.
   *
   * @param groups a bit mask of the multicast groups to join
   */
  static Netlink open(int groups) throws IOException {
    var socket = Jna.load(Netlink::new);
    socket.bind(groups);
    return socket;
  }

  private void bind(int groups) throws IOException {
    var address = ByteBuffer.allocate(12).order(ByteOrder.nativeOrder());
    address.putShort(0, AF_NETLINK).putInt(8, groups);
    descriptor = libc.socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    if (descriptor < 0 || libc.bind(descriptor, address.array(), address.capacity()) < 0) {
      var failure = rejected();
      close();
      throw failure;
    }
    libc.setsockopt(descriptor, SOL_SOCKET, SO_RCVBUF, new int[] {KERNEL_BYTES}, Integer.BYTES);
  }

  private static IOException rejected() {
    return new IOException("the kernel rejects sock_diag with errno " + Native.getLastError());
  }

  void send(byte[] request) throws IOException {
    if (libc.send(descriptor, request, new NativeLong(request.length), 0).intValue() < 0) {
      throw rejected();
    }
  }

  /** Appends the waiting messages without blocking. Returns false if some were lost. */
  boolean drainTo(ByteArrayOutputStream messages) {
    var capacity = new NativeLong(datagram.capacity());
    while (messages.size() < MAX_BYTES) {
      int length = libc.recv(descriptor, datagram, capacity, MSG_DONTWAIT).intValue();
      if (length < 0) {
        return Native.getLastError() == EAGAIN;
      }
      var bytes = new byte[length];
      datagram.get(0, bytes);
      messages.writeBytes(bytes);
    }
    return false;
  }

  /** Waits until a message is waiting, or at most for a time. It may return early. */
  void await(Duration timeout) {
    libc.poll(new int[] {descriptor, READABLE}, new NativeLong(1), (int) timeout.toMillis());
  }

  boolean isOpen() {
    return descriptor >= 0;
  }

  @Override
  public void close() {
    if (isOpen()) {
      libc.close(descriptor);
      descriptor = -1;
    }
  }
}
