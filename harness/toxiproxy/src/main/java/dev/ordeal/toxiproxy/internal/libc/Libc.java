package dev.ordeal.toxiproxy.internal.libc;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.Arrays;

/**
 * The socket functions of 64-bit Linux that the JDK lacks. A function that fails returns the
 * negated {@code errno}. The first call makes the JDK warn, unless native access is enabled.
 */
public final class Libc {
  /** The address family of netlink(7). */
  public static final short AF_NETLINK = 16;

  private static final int SOCK_RAW = 3;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int NETLINK_SOCK_DIAG = 4;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int ADDRESS_BYTES = 128;
  private static final int ARGUMENTS = 5;

  private static final long ERRNO =
      Linker.Option.captureStateLayout().byteOffset(PathElement.groupElement("errno"));

  /**
   * Calls any function here. All pass integers and pointers in registers, and ignore surplus ones.
   * Each further signature would take tens of milliseconds to link.
   */
  @SuppressWarnings("restricted")
  private static final MethodHandle CALL =
      Linker.nativeLinker()
          .downcallHandle(
              FunctionDescriptor.of(
                  JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
              Linker.Option.captureCallState("errno"));

  private Libc() {}

  /** Opens a socket for sock_diag(7), and returns its descriptor. */
  public static int sockDiag() {
    return call("socket", AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
  }

  /** Calls bind(2). */
  public static int bind(int descriptor, MemorySegment address) {
    return transfer("bind", descriptor, address, 0);
  }

  /** Calls send(2). */
  public static int send(int descriptor, MemorySegment data) {
    return transfer("send", descriptor, data, 0);
  }

  /** Receives a datagram if one is waiting, and returns its length. */
  public static int receiveNow(int descriptor, MemorySegment buffer) {
    return transfer("recv", descriptor, buffer, MSG_DONTWAIT);
  }

  /** Calls poll(2) for one descriptor. */
  public static void poll(MemorySegment request, Duration timeout) {
    try {
      call("poll", request.address(), 1, timeout.toMillis());
    } finally {
      Reference.reachabilityFence(request);
    }
  }

  /** Sets an integer option of a socket, and returns whether that has worked. */
  public static boolean setOption(int descriptor, int level, int name, int value) {
    try (var arena = Arena.ofConfined()) {
      long pointer = arena.allocateFrom(JAVA_INT, value).address();
      return call("setsockopt", descriptor, level, name, pointer, Integer.BYTES) == 0;
    }
  }

  /** Returns the local address of a socket, or zeros if it has none. */
  public static byte[] localAddress(int descriptor) {
    return address("getsockname", descriptor);
  }

  /** Returns the remote address of a socket, or zeros if it has none. */
  public static byte[] remoteAddress(int descriptor) {
    return address("getpeername", descriptor);
  }

  /** Calls dup(2). */
  public static int duplicate(int descriptor) {
    return call("dup", descriptor);
  }

  /** Calls close(2). */
  public static void close(int descriptor) {
    call("close", descriptor);
  }

  private static byte[] address(String function, int descriptor) {
    try (var arena = Arena.ofConfined()) {
      var address = arena.allocate(ADDRESS_BYTES, Long.BYTES);
      var length = arena.allocateFrom(JAVA_INT, ADDRESS_BYTES);
      call(function, descriptor, address.address(), length.address());
      return address.toArray(JAVA_BYTE);
    }
  }

  private static int transfer(String function, int descriptor, MemorySegment data, int flags) {
    try {
      return call(function, descriptor, data.address(), data.byteSize(), flags);
    } finally {
      Reference.reachabilityFence(data);
    }
  }

  private static int call(String function, long... arguments) {
    long[] all = Arrays.copyOf(arguments, ARGUMENTS);
    var address = Linker.nativeLinker().defaultLookup().findOrThrow(function);
    try (var arena = Arena.ofConfined()) {
      var state = arena.allocate(Linker.Option.captureStateLayout());
      int result = (int) CALL.invokeExact(address, state, all[0], all[1], all[2], all[3], all[4]);
      return result < 0 ? -state.get(JAVA_INT, ERRNO) : result;
    } catch (Throwable failure) {
      throw new IllegalStateException("cannot call " + function, failure);
    }
  }
}
