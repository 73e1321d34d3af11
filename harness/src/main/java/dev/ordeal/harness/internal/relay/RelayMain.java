package dev.ordeal.harness.internal.relay;

import java.io.IOException;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** The process in the nodes' network that connects tunnels to nodes. It needs only the JDK. */
public final class RelayMain {
  static final String READY = "relay is ready";

  private RelayMain() {}

  /** Listens on the Unix socket that the only argument names, until standard input closes. */
  public static void main(String[] arguments) throws IOException {
    try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(arguments[0]), PortMirror.BACKLOG);
      Tunnel.inBackground(() -> serve(server));
      System.out.println(READY);
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }

  private static void serve(ServerSocketChannel server) {
    try {
      while (true) {
        var unix = server.accept();
        Tunnel.inBackground(() -> connect(unix));
      }
    } catch (IOException failure) {
      // The mirror reports the exit. Clients must not hang on a relay that accepts nothing.
      Runtime.getRuntime().halt(1);
    }
  }

  static void connect(SocketChannel unix) {
    try {
      Tunnel.toNode(unix);
    } catch (IOException refused) {
      // The tunnel is closed, which resets the client's connection.
    }
  }
}
