package dev.ordeal.agent;

import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The methods of a socket of Netty's epoll or kqueue transport, whose package may be shaded. */
record NativeSocket(Method local, Method remote, Method noDelay, Method shutdown) {

  /** The ends of the names of the classes that make the system calls. */
  static final String SOCKET = "/channel/unix/Socket";

  static final String DESCRIPTOR = "/channel/unix/FileDescriptor";

  private static final ClassValue<Optional<NativeSocket>> OF_CLASS =
      new ClassValue<>() {
        @Override
        protected Optional<NativeSocket> computeValue(Class<?> type) {
          try {
            return Optional.of(
                new NativeSocket(
                    type.getMethod("localAddress"),
                    type.getMethod("remoteAddress"),
                    type.getMethod("isTcpNoDelay"),
                    type.getMethod("shutdown", boolean.class, boolean.class)));
          } catch (NoSuchMethodException notASocket) {
            return Optional.empty();
          }
        }
      };

  /** Returns the methods of an open TCP socket, or null for any other file descriptor. */
  static @Nullable NativeSocket of(Object descriptor) {
    NativeSocket methods = OF_CLASS.get(descriptor.getClass()).orElse(null);
    return methods != null && call(methods.noDelay, descriptor) != null ? methods : null;
  }

  /** Returns the result of a method, or null if it fails. */
  static @Nullable Object call(Method method, Object socket, Object... arguments) {
    try {
      return method.invoke(socket, arguments);
    } catch (ReflectiveOperationException closedOrNotTcp) {
      return null;
    }
  }

  static boolean makesSystemCall(StackTraceElement frame) {
    String type = frame.getClassName();
    return type.endsWith(".channel.unix.Socket") || type.endsWith(".channel.unix.FileDescriptor");
  }
}
