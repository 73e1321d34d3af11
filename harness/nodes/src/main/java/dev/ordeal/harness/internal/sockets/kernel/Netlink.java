package dev.ordeal.harness.internal.sockets.kernel;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.ordeal.toxiproxy.internal.libc.Libc;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** A netlink socket for sock_diag(7), which collects the messages that it receives. */
final class Netlink implements AutoCloseable {
  private static final int ALL_DESTROY_GROUPS = 15;
  private static final int SOL_SOCKET = 1;
  private static final int SO_RCVBUF = 8;
  private static final int EAGAIN = 11;

  /** POLLIN in both halves of the word that has {@code events} and {@code revents}. */
  private static final int READABLE = 0x10001;

  /** The requested size of the kernel's buffer, which {@code net.core.rmem_max} limits. */
  private static final int KERNEL_BYTES = 8 << 20;

  private static final int MAX_BYTES = 32 << 20;

  /** The time for which reports accumulate before the thread of a subscription reads again. */
  private static final Duration DRAIN_PAUSE = Duration.ofMillis(5);

  /** The time after which that thread notices that its subscription is closed. */
  private static final Duration LONGEST_WAIT = Duration.ofMillis(200);

  private final Arena arena;
  private final MemorySegment datagram;
  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();
  private final int descriptor;
  private boolean isComplete = true;
  private boolean isClosed;

  private Netlink(Arena arena) throws IOException {
    this.arena = arena;
    datagram = arena.allocate(1 << 16);
    descriptor = (int) require(Libc.sockDiag());
  }

  /** Sends a request, and returns the whole response. */
  static Reply query(byte[] request) throws IOException {
    try (var arena = Arena.ofConfined();
        var socket = new Netlink(arena)) {
      var data = arena.allocateFrom(JAVA_BYTE, request);
      require(Libc.send(socket.descriptor, data));
      // Each read makes the kernel queue the next part.
      return socket.take();
    }
  }

  /** Subscribes to the reports on closed sockets. */
  static Netlink subscribe() throws IOException {
    var socket = new Netlink(Arena.ofAuto());
    try {
      socket.join(ALL_DESTROY_GROUPS);
    } catch (IOException failure) {
      socket.close();
      throw failure;
    }
    Thread.ofPlatform().daemon().start(socket::keepDraining);
    return socket;
  }

  private void join(int groups) throws IOException {
    var address = ByteBuffer.allocate(12).order(ByteOrder.nativeOrder());
    address.putShort(0, Libc.AF_NETLINK).putInt(8, groups);
    require(Libc.bind(descriptor, arena.allocateFrom(JAVA_BYTE, address.array())));
    Libc.setOption(descriptor, SOL_SOCKET, SO_RCVBUF, KERNEL_BYTES);
  }

  private static long require(long result) throws IOException {
    if (result < 0) {
      throw new IOException("the kernel rejects sock_diag with errno " + -result);
    }
    return result;
  }

  /** Empties the kernel's buffer between two reads, because it may hold only a few hundred. */
  private void keepDraining() {
    var request = arena.allocateFrom(JAVA_INT, descriptor, READABLE);
    while (drain()) {
      Libc.poll(request, LONGEST_WAIT);
      LockSupport.parkNanos(DRAIN_PAUSE.toNanos());
    }
  }

  /** Collects the waiting messages without blocking. Returns false once this socket is closed. */
  private synchronized boolean drain() {
    while (!isClosed && messages.size() < MAX_BYTES) {
      long length = Libc.receiveNow(descriptor, datagram);
      if (length < 0) {
        isComplete &= length == -EAGAIN;
        return true;
      }
      messages.writeBytes(datagram.asSlice(0, length).toArray(JAVA_BYTE));
    }
    isComplete = false;
    return !isClosed;
  }

  /** Returns the messages since the last call. */
  synchronized Reply take() {
    drain();
    var reply = new Reply(messages.toByteArray(), isComplete);
    messages.reset();
    isComplete = true;
    return reply;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    Libc.close(descriptor);
  }
}
