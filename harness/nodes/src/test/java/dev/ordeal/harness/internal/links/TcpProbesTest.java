package dev.ordeal.harness.internal.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Probes.Reply;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.toxiproxy.ToxiproxyServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
@Tag("ci")
class TcpProbesTest {
  private static final Question PING = Question.saying("PING\r\n");
  private static final Link LINK = new Link("n1", "n2");

  private EchoPeer echo;
  private ToxiproxyServer server;
  private LinkMesh mesh;

  @BeforeEach
  void open() throws IOException {
    echo = new EchoPeer();
    server = ToxiproxyServer.builder().start();
    var layout = new LoopbackLayout(to -> echo.listen());
    mesh =
        LinkMesh.open(
            new ControlAddress(new HostPort("127.0.0.1", server.port()), ""),
            List.of("n1", "n2"),
            layout);
  }

  @AfterEach
  void close() throws IOException {
    mesh.close();
    server.close();
    echo.close();
  }

  private Reply overLink(Question question, int bytes) {
    return overLink(question, bytes, Probes.PATIENCE);
  }

  private Reply overLink(Question question, int bytes, Duration maxWait) {
    return new TcpProbes(
            question,
            link -> Optional.of(mesh.listening(link.from(), link.to())),
            node -> echo.listen())
        .links(List.of(LINK), bytes, maxWait)
        .get(LINK);
  }

  @Test
  void a_probe_with_a_long_timeout_receives_a_late_response() throws IOException {
    var late = new Disturbance.Slowed(Duration.ofMillis(600), Duration.ZERO);
    mesh.impose(Set.of(LINK), late);
    assertThat(overLink(PING, 1).answer()).isEqualTo(Answer.SILENT);
    assertThat(overLink(PING, 1, Duration.ofSeconds(20)).answer()).isEqualTo(Answer.ANSWERED);
  }

  @Test
  void a_probe_that_ends_leaves_the_ports_of_a_concurrent_probe_announced() throws Exception {
    var announcements = new LinkedBlockingQueue<Collection<Integer>>();
    var back = new Link("n2", "n1");
    var probes =
        new TcpProbes(
            PING,
            link -> Optional.of(mesh.listening(link.from(), link.to())),
            node -> echo.listen(),
            announcements::add);
    mesh.impose(Set.of(LINK), new Disturbance.Severed(Cut.BLACKHOLE));
    var blocked = new Thread(() -> probes.links(List.of(LINK), 1, Duration.ofSeconds(50)));
    blocked.start();
    var ports = announcements.take();

    probes.links(List.of(back), 1, Duration.ofMillis(1));

    assertThat(announcements).hasSize(2).allMatch(later -> later.containsAll(ports));
    mesh.impose(Set.of(LINK), new Disturbance.Severed(Cut.REFUSE));
    blocked.join();
  }

  private static Answer ofNode(Question question, HostPort at) {
    return new TcpProbes(question, link -> Optional.empty(), node -> at).node(new Named()).answer();
  }

  private record Named() implements Node {
    @Override
    public String name() {
      return "n1";
    }

    @Override
    public InetSocketAddress address() {
      throw new UnsupportedOperationException("probes know where a node listens");
    }

    @Override
    public Rpc rpc() {
      throw new UnsupportedOperationException("probes do not speak our JSON");
    }
  }

  @Test
  void a_node_receives_only_the_configured_probe() throws Exception {
    assertThat(ofNode(PING.answered("PING"), echo.listen())).isEqualTo(Answer.ANSWERED);
    assertThat(echo.received().poll(10, TimeUnit.SECONDS)).isEqualTo("PING");
    assertThat(echo.received()).isEmpty();
  }

  @Test
  void a_relay_that_hangs_up_is_no_response_of_a_node_that_has_sent_data() throws IOException {
    var probes =
        TcpProbes.byNode(
            node -> PING,
            node -> true,
            link -> Optional.of(mesh.listening("n1", "n2")),
            node -> echo.listen(),
            ports -> {});
    var timeout = Duration.ofSeconds(20);
    assertThat(probes.links(List.of(LINK), 1, timeout).get(LINK).answer())
        .isEqualTo(Answer.ANSWERED);

    try (var mapper = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      mesh.moveTo("n2", new HostPort("127.0.0.1", mapper.getLocalPort()));
      var reply = CompletableFuture.supplyAsync(() -> probes.links(List.of(LINK), 1, timeout));
      try (var accepted = mapper.accept()) {
        accepted.getInputStream().readNBytes(PING.says().length());
      }

      assertThat(reply.join().get(LINK).answer()).isEqualTo(Answer.RESET);
    }
  }

  @Test
  void the_greeting_of_a_server_that_was_slow_at_first_is_no_response() throws IOException {
    try (var cold = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      var at = new HostPort("127.0.0.1", cold.getLocalPort());
      var link = new Link("n2", "n1");
      mesh.moveTo("n1", at);
      var probes = new TcpProbes(PING, any -> Optional.of(mesh.listening("n2", "n1")), node -> at);
      probes.prepare(List.of(new Named()));
      EchoPeer.daemon(() -> greet(cold));
      assertThat(probes.links(List.of(link), 1, Duration.ofSeconds(20)).get(link).answer())
          .isEqualTo(Answer.ANSWERED);

      mesh.impose(Set.of(link), new Disturbance.Severed(Cut.BLACKHOLE));

      assertThat(probes.links(List.of(link), 1).get(link).answer()).isEqualTo(Answer.SILENT);
    }
  }

  private static void greet(ServerSocket server) {
    try (var client = server.accept()) {
      try {
        client.getOutputStream().write('!');
      } finally {
        EchoPeer.daemon(() -> greet(server));
      }
      client.getInputStream().transferTo(client.getOutputStream());
    } catch (IOException closed) {
      // The probe or the test is over.
    }
  }

  @Test
  void no_part_of_the_preface_of_an_http2_server_is_a_response() throws IOException {
    try (var grpc = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      var at = new HostPort("127.0.0.1", grpc.getLocalPort());
      var link = new Link("n2", "n1");
      mesh.moveTo("n1", at);
      EchoPeer.daemon(() -> serveHttp2(grpc));
      var probes =
          new TcpProbes(
              Question.http2(), any -> Optional.of(mesh.listening("n2", "n1")), node -> at);
      assertThat(probes.links(List.of(link), 1, Duration.ofSeconds(20)).get(link).answer())
          .isEqualTo(Answer.ANSWERED);

      mesh.impose(Set.of(link), new Disturbance.Severed(Cut.BLACKHOLE));

      assertThat(probes.links(List.of(link), 1).get(link).answer()).isEqualTo(Answer.SILENT);
    }
  }

  /** Sends SETTINGS and WINDOW_UPDATE unprompted, and acknowledges the client's SETTINGS. */
  private static void serveHttp2(ServerSocket server) {
    try (var client = server.accept()) {
      EchoPeer.daemon(() -> serveHttp2(server));
      var out = client.getOutputStream();
      out.write(new byte[] {0, 0, 6, 4, 0, 0, 0, 0, 0, 0, 3, 0, 0, 0, 100});
      out.write(new byte[] {0, 0, 4, 8, 0, 0, 0, 0, 0, 0, 15, 0, 1});
      client.getInputStream().readNBytes(Question.http2().says().length());
      out.write(new byte[] {0, 0, 0, 4, 1, 0, 0, 0, 0});
      client.getInputStream().read();
    } catch (IOException closed) {
      // The probe or the test is over.
    }
  }

  @Test
  void another_protocol_may_respond_to_the_preface_of_http2() {
    assertThat(ofNode(Question.http2(), echo.listen())).isEqualTo(Answer.ANSWERED);
  }

  @Test
  void any_response_suffices_unless_a_specific_one_is_expected() {
    assertThat(ofNode(PING, echo.listen())).isEqualTo(Answer.ANSWERED);
    assertThat(ofNode(PING.answered("+PONG"), echo.listen())).isEqualTo(Answer.SILENT);
  }

  @Test
  void a_redis_that_requires_a_password_responds() throws Exception {
    try (var redis = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
      var reply =
          CompletableFuture.supplyAsync(
              () -> ofNode(Question.redis(), new HostPort("127.0.0.1", redis.getLocalPort())));
      try (var client = redis.accept()) {
        client
            .getOutputStream()
            .write("-NOAUTH Authentication required.\r\n".getBytes(StandardCharsets.US_ASCII));

        assertThat(reply.join()).isEqualTo(Answer.ANSWERED);
      }
    }
  }

  @Test
  void closing_the_connection_does_not_replace_the_expected_response() throws Exception {
    try (var closing = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
      EchoPeer.daemon(() -> {
        try {
          closing.accept().close();
        } catch (IOException closed) {
          // The test is over.
        }
      });
      var at = new HostPort("127.0.0.1", closing.getLocalPort());
      assertThat(ofNode(PING.answered("PING"), at)).isEqualTo(Answer.RESET);
    }
  }

  @Test
  void closing_the_connection_is_a_response_to_an_empty_probe() throws Exception {
    assertThat(ofNode(Question.none(), echo.listen())).isEqualTo(Answer.ANSWERED);
    assertThat(echo.received()).isEmpty();
    HostPort at;
    try (var stopped = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
      at = new HostPort("127.0.0.1", stopped.getLocalPort());
      assertThat(ofNode(Question.none(), at)).as("accepted by the kernel").isEqualTo(Answer.SILENT);
    }
    assertThat(ofNode(Question.none(), at)).isEqualTo(Answer.REFUSED);
  }

  @ParameterizedTest
  @EnumSource(Cut.class)
  void a_probe_with_an_expected_response_detects_every_cut(Cut style) {
    var question = PING.answered("PING");
    assertThat(overLink(question, 1).answer()).isEqualTo(Answer.ANSWERED);
    var cut = mesh.impose(Set.of(LINK), new Disturbance.Severed(style));
    assertThat(overLink(question, 1).answer()).isNotEqualTo(Answer.ANSWERED);
    cut.lift();
    assertThat(overLink(question, 1).answer()).isEqualTo(Answer.ANSWERED);
  }

  @Test
  void a_probe_is_repeated_until_a_bandwidth_limit_delays_it() {
    var question = PING.answered("PING");
    mesh.impose(Set.of(LINK), new Disturbance.Narrowed(50_000));
    assertThat(overLink(question, 5_000).after()).isGreaterThanOrEqualTo(Duration.ofMillis(90));
  }

  @Test
  void an_http_server_can_be_probed_repeatedly() throws Exception {
    var http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    http.createContext("/", exchange -> exchange.sendResponseHeaders(404, -1));
    http.start();
    try {
      var at = new HostPort("127.0.0.1", http.getAddress().getPort());
      var probes =
          new TcpProbes(Question.http("/health"), link -> Optional.of(at), node -> echo.listen());
      var reply = probes.links(List.of(LINK), 1_000, Duration.ofSeconds(20)).get(LINK);
      assertThat(reply.answer()).isEqualTo(Answer.ANSWERED);
    } finally {
      http.stop(0);
    }
  }

  @Test
  void an_empty_probe_detects_refusing_and_resetting_links() {
    assertThat(overLink(Question.none(), 1).answer()).isEqualTo(Answer.ANSWERED);
    mesh.impose(Set.of(LINK), new Disturbance.Resetting());
    assertThat(overLink(Question.none(), 1).answer()).isEqualTo(Answer.RESET);
    mesh.heal();
    mesh.impose(Set.of(LINK), new Disturbance.Severed(Cut.REFUSE));
    assertThat(overLink(Question.none(), 1).answer()).isEqualTo(Answer.REFUSED);
  }

  @Test
  void an_empty_probe_cannot_detect_a_blackhole_and_declares_that() {
    var cut = new Disturbance.Severed(Cut.BLACKHOLE);
    mesh.impose(Set.of(LINK), cut);
    assertThat(overLink(Question.none(), 1).answer()).isEqualTo(Answer.ANSWERED);
    assertThat(Question.none().objection(cut))
        .hasValueSatisfying(
            why -> assertThat(why).contains("Question.none()").contains("Question.saying(...)"));
    assertThat(PING.objection(cut)).isEmpty();
    assertThat(Question.ours().objection(cut)).isEmpty();
  }

  @Test
  void a_probe_with_empty_or_unencodable_text_is_rejected() {
    assertThatThrownBy(() -> PING.answered("")).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> Question.saying("")).hasMessageContaining("Question.none()");
    assertThatThrownBy(() -> Question.saying("Ω")).hasMessageContaining("U+00FF");
  }
}
