package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.platform.Proc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how socket tables are read and matched. */
class SocketSampleTest {
  private static final String LISTENER = "0: 00000000:1B58 00000000:0000 0A 0:0 0:0 0 0 0 1";
  private static final int PROXY_PORT = 4;

  @TempDir private Path root;

  private LocalSockets local(String... rows) throws IOException {
    Files.createFile(Files.createDirectory(root.resolve("self")).resolve("status"));
    Files.writeString(
        Files.createDirectories(root.resolve(LocalSockets.THIS_JVM + "/net")).resolve("tcp"),
        LISTENER + "\n" + String.join("\n", rows));
    return new LocalSockets(Platform.of("Linux", "amd64").withProc(new Proc(root)));
  }

  private static SocketSample sample(LocalSockets local, Map<String, NodeSockets> nodes) {
    return new SocketSample(local, nodes, port -> port == PROXY_PORT);
  }

  private static NodeSockets container(String host, String... rows) {
    return NodeSockets.inNamespace(List.of(rows), Map.of())
        .at(List.of(new InetSocketAddress(host, 0)));
  }

  @Test
  void only_a_resolved_neighbour_shows_direct_contact() throws IOException {
    String udp = "sl local_address inode ref pointer drops";
    var app =
        container("10.0.0.1", udp, "10.0.0.2 0x1 0x2 02:42:0a * eth0", "10.0.0.3 0x1 0x0 0 * eth0");
    var nodes = Map.of("app", app, "db", container("10.0.0.2"), "mail", container("10.0.0.3"));
    var sample = sample(local(), nodes);

    assertThat(sample.hadContact(new Link("app", "db"))).isTrue();
    assertThat(sample.hadContact(new Link("app", "mail"))).isFalse();
  }

  @Test
  void an_unreadable_process_is_hidden_unless_it_has_ended() throws IOException {
    var local = local();
    var command = Files.createFile(Files.createDirectory(root.resolve("0")).resolve("cmdline"));
    assertThat(local.of(List.of(0L)).view()).isEqualTo(NodeSockets.View.PROCESSES);

    Files.writeString(command, "server");
    assertThat(local.of(List.of(0L)).view()).isEqualTo(NodeSockets.View.HIDDEN);
  }

  @Test
  void a_loopback_connection_in_a_container_reaches_no_other_node() throws IOException {
    var app = container("10.0.0.1", "1: 0100007F:9C40 0100007F:1B58 01 0:0 0:0 0 0 0 2");
    var db = container("10.0.0.2", LISTENER).at(List.of(new InetSocketAddress(7000)));

    assertThat(sample(local(), Map.of("app", app, "db", db)).bypassed()).isEmpty();
  }

  @Test
  void a_closed_connection_is_found_at_whichever_end_remembers_it() throws IOException {
    var app = container("10.0.0.1", "1: 0100000A:9C40 0300000A:2000 06 0:0 0:0 0 0 0 0");
    var db =
        container(
            "10.0.0.2",
            LISTENER,
            "1: 0200000A:1B58 0000000000000000FFFF00000100000A:9C41 06 0:0 0:0 0 0 0 0");
    var sample = sample(local(), Map.of("app", app, "db", db, "cache", container("10.0.0.3")));

    assertThat(sample.direct(any -> true).values())
        .containsExactlyInAnyOrder(new Link("app", "db"), new Link("app", "cache"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a port of the same user, 127.0.0.1, 127.0.0.1, 2, true",
    "a port of another user, 127.0.0.1, 127.0.0.1, 3, false",
    "a proxy, 127.0.0.1, 127.0.0.1, 4, false",
    "the known port, 127.0.0.1, 127.0.0.1, 1, false",
    "another machine beside a remote server, 203.0.113.1, 203.0.113.2, 1, true",
    "another machine beside a local server, 127.0.0.1, 203.0.113.2, 2, false",
    "a local port beside a remote server, 203.0.113.1, 127.0.0.1, 2, false"
  })
  void a_server_that_cannot_be_inspected_may_have_further_addresses(
      String name, String serverHost, String peerHost, int peerPort, boolean expected)
      throws IOException {
    String listener = "0: 0100007F:%04X 00000000:0000 0A 0:0 0:0 0 %d 0 %1$d";
    var local =
        local(
            listener.formatted(1, 5),
            listener.formatted(2, 5),
            listener.formatted(3, 6),
            listener.formatted(PROXY_PORT, 5));
    var peer = new InetSocketAddress(peerHost, peerPort);
    var app =
        new NodeSockets(
            NodeSockets.View.PROCESSES,
            List.of(),
            List.of(new TcpSocket(new InetSocketAddress(40_000), peer, 9, 0, false)),
            List.of(),
            SideChannels.NONE);
    var db =
        NodeSockets.unread(NodeSockets.View.HIDDEN)
            .at(List.of(new InetSocketAddress(serverHost, 1)));
    var sample = sample(local, Map.of("app", app, "db", db));

    assertThat(sample.sideChannel(new Link("app", "db"), false).isPresent())
        .as(name)
        .isEqualTo(expected);
  }

  @Test
  void the_output_of_lsof_gives_each_socket_its_process() {
    assertThat(
            Lsof.parse(
                List.of(
                    "p7",
                    "f3",
                    "PUDP",
                    "n*:53",
                    "PTCP",
                    "n*:80",
                    "n*:*",
                    "p8",
                    "n[::1]:5000->[::1]:80"),
                "TCP"))
        .containsExactly(
            new TcpSocket(
                new InetSocketAddress("0.0.0.0", 80),
                new InetSocketAddress("0.0.0.0", 0),
                7,
                TcpSocket.UNKNOWN_USER,
                false),
            new TcpSocket(
                new InetSocketAddress("::1", 5000),
                new InetSocketAddress("::1", 80),
                8,
                TcpSocket.UNKNOWN_USER,
                false));
  }
}
