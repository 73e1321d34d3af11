package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SideChannelsTest {
  private static SideChannels udp(int local, int remote) {
    String row = "1: 00000000:%04X 00000000:%04X 07 0:0 0:0 0 0 0 7 2 0 0".formatted(local, remote);
    return NodeSockets.inNamespace(
            List.of("sl local_address inode ref pointer drops", row), Map.of())
        .others();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "gossip, 7946, 0, 7946, 0, UDP port 7946",
    "an unconnected client, 40000, 0, 7946, 0, UDP port 7946",
    "a connected client, 40000, 45588, 45588, 0, UDP port 45588",
    "multicast, 45588, 0, 45588, 0, UDP port 45588",
    "two DNS resolvers, 40000, 0, 40001, 0, ",
    "a client of another server, 40000, 8125, 7946, 0, ",
    "two clients, 7000, 0, 7001, 53, "
  })
  void udp_is_doubtful_if_the_sender_can_reach_a_server_of_the_receiver(
      String name, int from, int fromPeer, int to, int toPeer, String expected) {
    assertThat(udp(from, fromPeer).to(udp(to, toPeer), false).orElse(null))
        .as(name)
        .isEqualTo(expected);
  }

  @Test
  void an_ephemeral_port_is_doubtful_while_datagrams_arrive() {
    assertThat(udp(40000, 0).to(udp(40001, 0), true)).contains("UDP port 40001");
  }

  @ParameterizedTest
  @CsvSource({
    "/run/db, shared, shared/db.sock",
    "/var/run, shared, shared/db/db.sock",
    "/run/db, other, ",
    "/run/d, shared, "
  })
  void a_container_can_use_a_unix_socket_that_it_mounts(
      String folder, String volume, String expected) {
    var table =
        List.of("0000000012345678: 00000002 00000000 00010000 0001 01 7 /var/run/db/db.sock");
    var db = UnixSockets.ofContainer(table, Map.of(folder, "shared"));

    assertThat(UnixSockets.ofContainer(List.of(), Map.of("/any", volume)).to(db).orElse(null))
        .isEqualTo(expected);
  }

  @Test
  void a_sender_without_udp_sockets_uses_none() {
    assertThat(SideChannels.NONE.to(udp(7946, 0), true)).isEmpty();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_unix_socket_counts_only_while_it_has_a_client(@TempDir Path folder) throws IOException {
    var address = UnixDomainSocketAddress.of(folder.resolve("db"));
    try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address)) {
      assertThat(ownPaths()).doesNotContain(address.toString());

      try (var client = SocketChannel.open(address);
          var accepted = server.accept()) {
        assertThat(client.isConnected() && accepted.isConnected()).isTrue();
        assertThat(ownPaths()).containsOnlyOnce(address.toString());
      }
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void the_clients_may_use_a_unix_socket_only_if_this_jvm_is_connected(@TempDir Path folder)
      throws IOException {
    var address = UnixDomainSocketAddress.of(folder.resolve("db"));
    try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address)) {
      Process other =
          HelperJvm.alone(OtherClient.class)
              .process(List.of(), List.of(address.toString()))
              .start();
      try (var ofOther = server.accept()) {
        assertThat(ofOther.isConnected()).isTrue();
        assertThat(sideChannelOfClients()).isEmpty();

        try (var client = SocketChannel.open(address);
            var accepted = server.accept()) {
          assertThat(client.isConnected() && accepted.isConnected()).isTrue();
          assertThat(sideChannelOfClients()).contains("Unix socket " + address);
        }
      } finally {
        other.destroyForcibly();
      }
    }
  }

  /** Stays connected to a Unix socket until the server closes it. */
  static final class OtherClient {
    private OtherClient() {}

    public static void main(String[] arguments) throws IOException {
      try (var client = SocketChannel.open(UnixDomainSocketAddress.of(arguments[0]))) {
        client.read(ByteBuffer.allocate(1));
      }
    }
  }

  private static Optional<String> sideChannelOfClients() {
    var local = new LocalSockets(Platform.current());
    return new SocketSample(local, Map.of("db", local.ofThisJvm()), port -> false)
        .sideChannel(new Link(Network.CLIENTS, "db"), false);
  }

  private static List<String> ownPaths() {
    return new LocalSockets(Platform.current())
        .of(List.of(LocalSockets.THIS_JVM))
        .others()
        .unix()
        .accepted();
  }
}
