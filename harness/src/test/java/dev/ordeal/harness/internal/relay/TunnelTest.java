package dev.ordeal.harness.internal.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a tunnel keeps the meaning of data, half-closes and resets. */
@Timeout(60)
@EnabledOnOs(value = OS.LINUX, disabledReason = "the relay is used only on Linux")
class TunnelTest {
  private Socket client;
  private Socket node;

  /** Without namespaces, one listener plays both the mirror and the node. */
  @BeforeEach
  void connect(@TempDir Path folder) throws IOException {
    var path = UnixDomainSocketAddress.of(folder.resolve("s"));
    try (var tcp = ServerSocketChannel.open(StandardProtocolFamily.INET);
        var unix = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(path)) {
      tcp.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0));
      client = SocketChannel.open(tcp.getLocalAddress()).socket();
      var accepted = tcp.accept();
      var near = SocketChannel.open(path);
      var far = unix.accept();
      Tunnel.inBackground(() -> Tunnel.fromClient(accepted, near));
      Tunnel.inBackground(() -> RelayMain.connect(far));
      node = tcp.accept().socket();
    }
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    node.close();
  }

  @Test
  void a_response_arrives_whole_after_the_client_has_half_closed() throws Exception {
    var response = new byte[3_000_000];
    new Random(1).nextBytes(response);
    client.getOutputStream().write(7);
    client.shutdownOutput();
    assertThat(node.getInputStream().readAllBytes()).containsExactly(7);
    var received = new CompletableFuture<byte[]>();
    Tunnel.inBackground(
        () -> {
          try {
            received.complete(client.getInputStream().readAllBytes());
          } catch (IOException failure) {
            received.completeExceptionally(failure);
          }
        });

    node.getOutputStream().write(response);
    node.close();

    assertThat(received.get()).isEqualTo(response);
  }

  @Test
  void a_reset_by_the_node_is_a_reset_for_the_client() throws IOException {
    client.getOutputStream().write(7);
    assertThat(node.getInputStream().read()).isEqualTo(7);

    Tunnel.reset(node.getChannel());

    assertThatThrownBy(client.getInputStream()::read).isInstanceOf(SocketException.class);
  }

  @Test
  void a_reset_by_the_client_is_a_reset_for_the_node() throws IOException {
    Tunnel.reset(client.getChannel());

    assertThatThrownBy(node.getInputStream()::read).isInstanceOf(SocketException.class);
  }
}
