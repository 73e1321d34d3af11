package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.platform.Platform;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * Receives the kernel's report on each TCP and UDP socket that is closed in this JVM's network
 * namespace. That needs no privileges, but a netlink socket, which Java 17 cannot open; a Perl
 * process relays it.
 */
final class SockDiag implements AutoCloseable {
  private final Process relay;

  /**
   * The result of one poll.
   *
   * @param isComplete false if more sockets were closed than the buffers hold
   */
  record Reports(List<SocketReport> sockets, boolean isComplete) {}

  private SockDiag(Process relay) {
    this.relay = relay;
  }

  /**
   * Subscribes to the reports.
   *
   * @throws IOException if they are unavailable; its message is the reason
   */
  static SockDiag open(Platform platform) throws IOException {
    if (!platform.isLinux()) {
      throw new IOException("only Linux reports closed sockets");
    }
    var perl = platform.program("perl").orElseThrow(() -> new IOException("perl is not installed"));
    var command =
        new ProcessBuilder(perl.toString(), "-e", script())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    command.environment().clear();
    var diag = new SockDiag(command.start());
    try {
      diag.requireReports();
      return diag;
    } catch (IOException failure) {
      diag.close();
      throw failure;
    }
  }

  private static String script() throws IOException {
    try (var text = Objects.requireNonNull(SockDiag.class.getResourceAsStream("sock-diag.pl"))) {
      return new String(text.readAllBytes(), StandardCharsets.US_ASCII);
    }
  }

  /** A kernel without the module tcp_diag accepts the subscription, but reports nothing. */
  private void requireReports() throws IOException {
    var loopback = InetAddress.getLoopbackAddress();
    try (var server = new ServerSocket(0, 1, loopback);
        var client = SocketChannel.open(server.getLocalSocketAddress())) {
      if (!read(true).sockets().stream()
          .map(SocketReport::local)
          .toList()
          .contains(client.getLocalAddress())) {
        throw new IOException("the kernel lacks the module tcp_diag");
      }
    }
  }

  /**
   * Returns the sockets that were closed since the previous call, and optionally the open TCP
   * sockets.
   */
  Reports read(boolean includesOpen) throws IOException {
    try {
      relay.getOutputStream().write(includesOpen ? 'o' : 'c');
      relay.getOutputStream().flush();
      var response = new DataInputStream(relay.getInputStream());
      boolean hasLosses = response.readBoolean();
      var messages = new byte[response.readInt()];
      response.readFully(messages);
      return new Reports(SocketReport.parse(messages), !hasLosses);
    } catch (IOException ended) {
      throw new IOException("the Perl process that reads the kernel's sock_diag has failed", ended);
    }
  }

  @Override
  public void close() {
    relay.destroyForcibly();
  }
}
