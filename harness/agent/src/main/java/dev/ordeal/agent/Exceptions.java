package dev.ordeal.agent;

import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** Creates the exceptions that the JDK throws when a peer or a disk fails. */
final class Exceptions {
  static final String INJECTED = " (injected by Ordeal)";

  private static final String IO_ERROR = "Input/output error" + INJECTED;

  /**
   * The non-blocking channels that were reset. Their input stays open, because Netty does not close
   * a channel whose input is shut down. Instead, each further call throws.
   */
  private static final Set<Object> RESET =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private Exceptions() {}

  static boolean wasReset(@Nullable Object socket) {
    return socket instanceof SocketChannel channel && channel.isOpen() && RESET.contains(channel);
  }

  /** Returns the exception of a refused or reset connection, which is then unusable. */
  static IOException ofSocket(Call call, @Nullable Object socket) {
    try {
      if (call == Call.SOCKET_CONNECT && socket instanceof Closeable unconnected) {
        unconnected.close();
      } else if (socket instanceof SocketChannel channel && !channel.isBlocking()) {
        RESET.add(channel);
        channel.shutdownOutput();
      } else if (socket instanceof SocketChannel channel) {
        // A reset leaves the channel open and its selection keys valid.
        channel.shutdownOutput().shutdownInput();
      } else if (socket instanceof Socket plain) {
        plain.shutdownOutput();
        plain.shutdownInput();
      } else if (socket != null && call != Call.SOCKET_CONNECT) {
        // Netty ends the input itself.
        NativeSocket methods = NativeSocket.of(socket);
        if (methods != null) {
          NativeSocket.call(methods.shutdown(), socket, false, true);
        }
      }
    } catch (IOException | IllegalStateException alreadyBroken) {
      // The connection is unusable in any case.
    }
    return call == Call.SOCKET_CONNECT
        ? new ConnectException("Connection refused" + INJECTED)
        : new SocketException("Connection reset" + INJECTED);
  }

  /** Returns the exception of a disk error, with the type that the method documents. */
  static Exception ofFile(@Nullable Call call, String owner, @Nullable Object file) {
    if (file instanceof Path) {
      return new FileSystemException(file.toString(), null, IO_ERROR);
    } else if (call == Call.FILE_CREATE && file instanceof String) {
      return new FileNotFoundException(file + " (" + IO_ERROR + ")");
    }
    var plain = new IOException(IO_ERROR);
    return owner.endsWith("MappedByteBuffer") ? new UncheckedIOException(plain) : plain;
  }

  /** Throws a checked exception from a hook, on behalf of a method that declares it. */
  @SuppressWarnings("unchecked")
  static <T extends Throwable> void raise(Throwable failure) throws T {
    throw (T) failure;
  }
}
