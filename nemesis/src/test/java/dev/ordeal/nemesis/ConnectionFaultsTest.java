package dev.ordeal.nemesis;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.toxiproxy.internal.gateway.Router;
import dev.ordeal.toxiproxy.internal.gateway.Router.Hop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the faults of connections with real proxies, in front of a server that counts requests. */
@Tag("ci")
class ConnectionFaultsTest {
  private static final Shape LINK = Shape.link("clients", "n1");

  private final AtomicInteger processed = new AtomicInteger();
  @TempDir private Path folder;
  private HttpServer server;
  private Cluster cluster;

  @BeforeEach
  void open() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          processed.incrementAndGet();
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    cluster =
        RunningBackend.at("127.0.0.1:" + server.getAddress().getPort())
            .probe(Question.http("/"))
            .open(new Site(7, folder, folder.resolve("data")));
  }

  @AfterEach
  void close() {
    cluster.close();
    server.stop(0);
  }

  private Socket connect() throws IOException {
    var address = cluster.nodes().get(0).address();
    var socket = new Socket(address.getAddress(), address.getPort());
    socket.setSoTimeout(20_000);
    return socket;
  }

  /** Returns the status of a request, or how it failed. */
  private static String request(Socket socket) throws IOException {
    try {
      socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      var response = new byte[4096];
      int count = socket.getInputStream().read(response);
      return count < 0 ? "closed" : new String(response, 9, 3, StandardCharsets.UTF_8);
    } catch (SocketTimeoutException silent) {
      return "silent";
    } catch (SocketException reset) {
      return "reset";
    }
  }

  @ParameterizedTest
  @CsvSource({
    "lose-responses clients->n1 1, reset, 1, responses lost: 1 on clients->n1",
    "http-error clients->n1 429 before 100%, 429, 0, errors returned: 1 on clients->n1",
    "http-error clients 500 after 1, 500, 1, errors returned: 1 on clients->n1"
  })
  void a_fault_is_confirmed_by_what_it_did(String text, String seen, int arrived, String evidence)
      throws Exception {
    Fault fault = Plan.parse(text).faults().get(0);
    var nemesis = RealFaults.nemesis(fault);
    nemesis.requireSupport(cluster);
    int before = processed.get();
    Testbed.inject(nemesis, fault, 0, cluster);
    try (var socket = connect()) {
      assertThat(request(socket)).isEqualTo(seen);
    }
    assertThat(processed.get() - before).isEqualTo(arrived);
    assertThat(Testbed.takeBack(nemesis, fault, cluster)).asString().contains("bit=true", evidence);
    try (var socket = connect()) {
      assertThat(request(socket)).isEqualTo("204");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lose-responses %s 1",
        "silence %s",
        "hold %s",
        "disconnect %s",
        "http-error %s 503 after 1"
      })
  void a_fault_that_meets_only_probes_is_not_confirmed(String text) throws Exception {
    Fault fault = Plan.parse(text.formatted(LINK.word())).faults().get(0);
    var nemesis = RealFaults.nemesis(fault);
    Testbed.inject(nemesis, fault, 0, cluster);
    var link = new Link("clients", "n1");
    var replies =
        cluster.capability(Probes.class).orElseThrow().links(List.of(link), 1, ofSeconds(20));
    assertThat(replies.values())
        .extracting(Probes.Reply::answer)
        .containsExactly(Probes.Answer.ANSWERED);
    assertThat(Testbed.takeBack(nemesis, fault, cluster)).asString().contains("bit=false");
  }

  @Test
  void a_disconnection_spares_new_connections() throws Exception {
    try (var old = connect()) {
      assertThat(request(old)).isEqualTo("204");
      var fault = Fault.disconnect(LINK);
      var nemesis = RealFaults.nemesis(fault);
      Testbed.inject(nemesis, fault, 0, cluster);
      assertThat(request(old)).isEqualTo("reset");
      try (var fresh = connect()) {
        assertThat(request(fresh)).isEqualTo("204");
      }
      assertThat(Testbed.takeBack(nemesis, fault, cluster)).asString().contains("reset: 1 on");
    }
  }

  @Test
  void silence_outlasts_every_heal() throws Exception {
    try (var old = connect()) {
      assertThat(request(old)).isEqualTo("204");
      var silence = Fault.silence(LINK);
      var nemesis = RealFaults.nemesis(silence);
      Testbed.inject(nemesis, silence, 0, cluster);
      old.setSoTimeout(200);
      assertThat(request(old)).isEqualTo("silent");
      nemesis.heal(cluster);
      var network = cluster.capability(Network.class).orElseThrow();
      for (var cut : Network.Cut.values()) {
        network.cut(LINK.grudge(cluster, new SplittableRandom(0)), cut).lift();
      }
      network.heal();
      assertThat(request(old)).isEqualTo("silent");
      try (var fresh = connect()) {
        assertThat(request(fresh)).isEqualTo("204");
      }
    }
  }

  @Test
  void a_silenced_request_gets_no_response_until_its_client_gives_up() throws Exception {
    var traffic = cluster.capability(Traffic.class).orElseThrow();
    var link = new Link("clients", "n1");
    try (var idle = connect()) {
      try (var busy = connect()) {
        assertThat(request(idle) + request(busy)).isEqualTo("204204");
        var silence = Fault.silence(LINK);
        Testbed.inject(RealFaults.nemesis(silence), silence, 0, cluster);
        assertThat(traffic.unanswered()).isEmpty();
        busy.getOutputStream().write('G');
        await().until(() -> traffic.unanswered().containsKey(link));
        assertThat(traffic.unanswered().get(link)).hasSize(1);
        await().until(() -> traffic.undetectablySilent().isEmpty() == OS.LINUX.isCurrentOs());
      }
      await().until(() -> traffic.unanswered().isEmpty());
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void tcp_keep_alive_detects_a_silence_also_behind_a_router() throws Exception {
    var proxy = cluster.nodes().get(0).hostPort();
    var entrance = new InetSocketAddress("127.0.0.9", proxy.port());
    var router =
        new Router(entrance, any -> Optional.of(new Hop(proxy.host(), proxy.port(), true)));
    try (router;
        var direct = connect();
        var routed = new Socket(entrance.getAddress(), entrance.getPort())) {
      for (Socket socket : List.of(direct, routed)) {
        socket.setSoTimeout(60_000);
        socket.setKeepAlive(true);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 1);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 1);
        assertThat(request(socket)).isEqualTo("204");
      }
      var silence = Fault.silence(LINK);
      Testbed.inject(RealFaults.nemesis(silence), silence, 0, cluster);

      for (Socket socket : List.of(direct, routed)) {
        assertThatThrownBy(() -> socket.getInputStream().read()).hasMessage("Connection timed out");
      }
    }
  }

  @Test
  void a_link_on_which_no_connection_is_opened_is_rejected() {
    var backwards = Fault.silence(Shape.link("n1", "clients")).once(ofMillis(1)).nemesis();
    assertThatThrownBy(() -> backwards.requireSupport(cluster))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("name the side that opens the connections first");
  }

  @Test
  void a_fault_selects_requests_by_name_and_number_and_a_wrong_name_is_explained()
      throws Exception {
    Fault fault = Fault.httpErrorBefore(LINK, 503, 1).atMost(2).atRequest("GET /");
    Fault wrong = Fault.holdRequests(LINK).atRequest("GET /other");
    var nemesis = RealFaults.nemesis(fault);
    var other = RealFaults.nemesis(wrong);
    Testbed.inject(nemesis, fault, 0, cluster);
    Testbed.inject(other, wrong, 0, cluster);
    var link = new Link("clients", "n1");
    cluster.capability(Probes.class).orElseThrow().links(List.of(link), 1, ofSeconds(20));
    try (var one = connect();
        var two = connect();
        var three = connect()) {
      assertThat(List.of(request(one), request(two), request(three)))
          .containsExactly("503", "503", "204");
    }

    var requests = cluster.capability(LinkRequests.class).orElseThrow();
    assertThat(requests.seen())
        .containsExactly(new LinkRequests.Request(link, "GET /", LinkRequests.Role.READ, true, 3));
    assertThat(requests.mostConnections(link::equals)).isEqualTo(3);
    assertThat(Testbed.takeBack(other, wrong, cluster))
        .asString()
        .contains("bit=false", "the links have carried: GET /");
  }

  @Test
  void a_selection_is_plan_text_and_is_validated() {
    for (Fault fault :
        List.of(
            Fault.disconnect(LINK).atMost(1),
            Fault.holdResponses(LINK).atRequest("HSET order:N").atMost(2))) {
      assertThat(Plan.parse(fault.words()).faults()).containsExactly(fault);
    }
    assertThatThrownBy(() -> Fault.disconnect(LINK).atRequest("INSERT *"))
        .hasMessageContaining("wildcards");
    assertThatThrownBy(() -> Fault.disconnect(LINK).atMost(0))
        .hasMessageContaining("count must be");
    assertThatThrownBy(() -> Fault.silence(LINK).atMost(1))
        .hasMessageContaining("the fault was silence");
  }
}
