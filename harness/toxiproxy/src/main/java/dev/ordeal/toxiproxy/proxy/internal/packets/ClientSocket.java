package dev.ordeal.toxiproxy.proxy.internal.packets;

import dev.ordeal.toxiproxy.proxy.internal.ports.RoutedClients;
import java.lang.System.Logger.Level;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;

/**
 * The socket of a client on this machine. Once its packets are dropped, only the kernel can tell
 * whether the client has sent a request or has given up.
 */
public final class ClientSocket {
  /** Links the C library at the first silence and not before, because the JDK may warn. */
  private static final class Kernel {
    static final Optional<LinuxSockets> SOCKETS = load();

    private static Optional<LinuxSockets> load() {
      try {
        return Optional.of(new LinuxSockets());
      } catch (LinkageError | RuntimeException unavailable) {
        System.getLogger(ClientSocket.class.getName())
            .log(Level.DEBUG, "cannot drop packets", unavailable);
        return Optional.empty();
      }
    }
  }

  private final LinuxSockets kernel;
  private final InetSocketAddress client;
  private final InetSocketAddress server;

  private ClientSocket(LinuxSockets kernel, InetSocketAddress client, InetSocketAddress server) {
    this.kernel = kernel;
    this.client = client;
    this.server = server;
  }

  /** Returns the client of an accepted socket, past any router of this JVM, if it can be seen. */
  public static Optional<ClientSocket> of(Socket accepted) {
    Socket first = RoutedClients.first(accepted);
    if (first.getRemoteSocketAddress() instanceof InetSocketAddress client
        && first.getLocalSocketAddress() instanceof InetSocketAddress server
        && client.getAddress() instanceof Inet4Address) {
      return Kernel.SOCKETS
          .map(kernel -> new ClientSocket(kernel, client, server))
          .filter(socket -> socket.report().isOpen());
    }
    return Optional.empty();
  }

  /** Returns what the kernel reports now. */
  public SocketReport report() {
    return kernel.report(client, server);
  }

  /** Returns whether the client has yet to acknowledge data that was sent to it. */
  public boolean owesAcknowledgement() {
    return kernel.report(server, client).hasSent();
  }

  /** Drops all further packets of the client, and returns whether that has worked. */
  public boolean dropPackets() {
    return kernel.dropIncoming(server, client);
  }
}
