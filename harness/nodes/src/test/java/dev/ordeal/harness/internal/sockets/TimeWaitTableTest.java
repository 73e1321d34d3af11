package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.history.Op;
import dev.ordeal.toxiproxy.proxy.internal.ports.UpstreamPorts;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the measurement without sock_diag, on the real TCP table of any system. */
@Tag("ci")
class TimeWaitTableTest {
  private final TestCalls calls = new TestCalls(any -> false);
  private final OwnPorts node = new OwnPorts();

  private Strays start() {
    var real = Platform.current();
    var platform = real.isLinux() ? Platform.of("Mac OS X", "amd64").withProc(real.proc()) : real;
    calls.record(Op.invoke("load"), System.nanoTime() - Duration.ofHours(1).toNanos());
    var strays = new Strays(node, calls, platform);
    strays.add(node.sample());
    return strays;
  }

  private ServerSocket listen(String host) throws IOException {
    try {
      var server = new ServerSocket(0, 10, InetAddress.getByName(host));
      node.serveAt(server);
      return server;
    } catch (SocketException unavailable) {
      return abort("needs the address " + host);
    }
  }

  private static void connect(ServerSocket server, boolean serverCloses, Consumer<Socket> opened)
      throws IOException {
    for (int i = 0; i < 5; i++) {
      try (var client = new Socket(server.getInetAddress(), server.getLocalPort());
          var accepted = server.accept()) {
        opened.accept(client);
        (serverCloses ? accepted : client).shutdownOutput();
        assertThat((serverCloses ? client : accepted).getInputStream().read()).isNegative();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, false", "127.0.0.1, true", "::1, false"})
  void each_closed_connection_counts_once(String host, boolean serverCloses) throws IOException {
    try (var server = listen(host);
        var strays = start()) {
      connect(server, serverCloses, any -> {});
      await()
          .pollInSameThread()
          .atMost(Duration.ofMinutes(1))
          .until(() -> {
            strays.poll();
            return strays.to("db", false).recurs();
          });
      strays.poll();

      // The kernel may give a later connection the port of a closed one.
      assertThat(strays.to("db", false).count()).isLessThanOrEqualTo(5);
      assertThat(strays.to("db", false).unmeasured()).contains("only Linux");
      assertThat(strays.sawNoDirectUse("db", false)).isFalse();
    }
  }

  @Test
  void leftovers_proxies_observers_and_readiness_checks_do_not_count() throws IOException {
    try (var server = listen("127.0.0.1")) {
      connect(server, false, any -> {});
      try (var strays = start()) {
        connect(server, false, UpstreamPorts::add);
        strays.poll();
        connect(server, false, any -> observe());
        strays.poll();
        connect(server, true, any -> {});
        node.becomeReady();
        strays.poll();

        assertThat(strays.to("db", false).count()).isZero();
        assertThat(strays.sawNoDirectUse("db", false)).isTrue();
        assertThat(strays.sawNoDirectUse("unknown", false)).isFalse();
      }
    }
  }

  @Test
  void a_connection_that_the_load_keeps_open_is_found_without_its_owner() throws IOException {
    try (var server = listen("127.0.0.1");
        var strays = start();
        var client = new Socket()) {
      strays.beginLoad();
      client.connect(server.getLocalSocketAddress());

      await()
          .pollInSameThread()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> {
            strays.poll();
            assertThat(strays.heldPort("db", true)).contains(server.getLocalPort());
          });
    }
  }

  @Test
  void udp_sockets_are_listed() throws IOException {
    try (var socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      var platform = Platform.current();
      assertThat(
              new LocalSockets(platform).of(List.of(ProcessHandle.current().pid())).others().udp())
          .anyMatch(row -> row.isListening() && row.local().equals(socket.getLocalSocketAddress()));
    }
  }

  @Test
  void without_a_table_no_cut_can_rule_out_a_bypass() {
    var blind = Platform.of("Mac OS X", "amd64");
    try (var strays = new Strays(node, calls, blind)) {
      assertThat(strays.suspicion("db")).get().asString().endsWith("were not counted");
    }
  }

  private void observe() {
    var call = Op.invoke("observe:ids");
    calls.record(call, System.nanoTime());
    calls.record(call.ok(), System.nanoTime());
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "::1"})
  void sock_diag_lists_the_same_rows_as_proc(String host) throws IOException {
    try (var server = listen(host);
        var client = new Socket(host, server.getLocalPort());
        var accepted = server.accept()) {
      var listed = DiagTable.read(Platform.current());
      assumeTrue(listed.isPresent(), "sock_diag is unavailable");
      var ports = List.of(accepted.getLocalPort(), client.getLocalPort());
      var printed =
          TcpSocket.parse(TcpSocket.tables(Platform.current().proc(), LocalSockets.THIS_JVM))
              .stream()
              .filter(row ->
                  row.key() != 0
                      && row.local().getPort() == ports.get(0)
                      && (row.isListening() || row.remote().getPort() == ports.get(1)))
              .toList();

      assertThat(listed.orElseThrow()).containsAll(printed);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "::1"})
  void the_table_names_the_owner_of_an_open_connection(String host) throws IOException {
    try (var server = listen(host);
        var client = new Socket(host, server.getLocalPort());
        var accepted = server.accept()) {
      var local = new LocalSockets(Platform.current());
      assumeTrue(local.failure().isEmpty(), local::failure);

      assertThat(local.ofThisJvm().ports()).contains(client.getPort());
      assertThat(local.clientOf(accepted).orElseThrow()).isIn(local.ofThisJvm().sockets());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "tcp4   0  0  127.0.0.1.5000   127.0.0.1.80   TIME_WAIT, 127.0.0.1, true",
    "tcp4   0  0  127.0.0.1.5000   127.0.0.1.80   ESTABLISHED, 127.0.0.1, false",
    "tcp6   0  0  ::1.5000   ::1.80   FIN_WAIT_2, ::1, true",
    "tcp6   0  0  fe80::1%lo0.5000   fe80::1%lo0.80   SYN_SENT, fe80::1, false",
    "tcp    0  0 127.0.0.1:5000   127.0.0.1:80   FIN_WAIT2, 127.0.0.1, true",
    "tcp6   0  0 ::ffff:127.0.0.1:5000   ::ffff:127.0.0.1:80   TIME_WAIT, 127.0.0.1, true",
    "tcp6   0  0 ::1:5000   ::1:80   TIME_WAIT, ::1, true"
  })
  void netstat_may_have_the_format_of_bsd_or_linux(String row, String host, boolean isClosed) {
    var others =
        """
        Proto Recv-Q Send-Q  Local Address  Foreign Address  (state)
        tcp46  0  0  *.80  *.*  LISTEN
        tcp6   0  0  2001:db8:1:2:3:4.5000  2001:db8:1:2:3:.443  ESTABLISHED
        udp4   0  0  127.0.0.1.53  127.0.0.1.54
        """;

    assertThat(Netstat.parse(others + row))
        .containsExactly(
            new TcpSocket(
                new InetSocketAddress(host, 5000),
                new InetSocketAddress(host, 80),
                0,
                TcpSocket.UNKNOWN_USER,
                isClosed));
  }
}
