package dev.ordeal.harness.internal.agent;

import static dev.ordeal.harness.internal.agent.AgentCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.agent.Protocol.Ending;
import dev.ordeal.agent.Protocol.Scope;
import dev.ordeal.agent.Protocol.Sight;
import dev.ordeal.checkers.internal.events.IoMeasure;
import dev.ordeal.checkers.internal.events.IoMeasure.Kind;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints.Point;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.processes.internal.PacketSupport;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that I/O on other threads has points, and that I/O without points is noticed. */
@Tag("ci")
class IoAuditTest {
  static final String PAY = "${pay.host}:${pay.port}";

  private static final AtomicInteger REQUESTS = new AtomicInteger();

  private static HttpServer server;
  private static AgentCluster on;
  private static List<Point> found;
  @TempDir private static Path folder;

  @BeforeAll
  static void start() throws IOException {
    server = serve();
    on = new AgentCluster(stack("${mail.host}:${mail.port}"), folder);
    found = on.discover(List.of());
    audit(Kind.LINK);
  }

  static HttpServer serve() throws IOException {
    var started = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    started.createContext(
        "/",
        exchange -> {
          REQUESTS.incrementAndGet();
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    started.start();
    return started;
  }

  /** Returns a node whose asynchronous channel connects to the given address. */
  private static Stack stack(String hidden) {
    String address = "127.0.0.1:" + server.getAddress().getPort();
    var command =
        JavaCommand.of(IoNode.class)
            .classPath(AgentCluster.CLASS_PATH)
            .archived(false)
            .flags("-Xlog:gc:file=gc-%p.log", "-XX:DumpLoadedClassList=classes.list")
            .arguments("${host}:${port}", PAY, hidden);
    return Stack.of(
        Service.java("app", command),
        Service.running("pay", () -> address),
        Service.running("mail", () -> address));
  }

  @AfterAll
  static void close() {
    server.stop(0);
    if (on != null) {
      on.close();
    }
  }

  private static List<String> audit(Kind kind) {
    return texts(on.points.audit(List.of(on.node), List.of()), kind);
  }

  private static List<String> texts(List<IoMeasure> measures, Kind kind) {
    return measures.stream()
        .filter(measure -> measure.kind() == kind)
        .map(measure -> measure.subject() + " " + measure.result())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"send", "sendAsync"})
  void an_http_request_fails_at_its_callers_line_before_or_after_its_effect(String method)
      throws IOException {
    int before = REQUESTS.get();

    var _ = on.arm("before HttpClient.send", false, Ending.THROW);
    assertThat(on.send(method)).isEqualTo("ConnectException");
    assertThat(REQUESTS).hasValue(before);

    var hit = on.arm("after HttpClient.send", false, Ending.THROW);
    assertThat(on.send(method)).isEqualTo("IOException");
    assertThat(REQUESTS).hasValue(before + 1);
    assertThat(await(hit).point()).matches("after HttpClient.send at IoNode.java:\\d+");
    assertThat(on.send(method)).isEqualTo("ok");
  }

  @Test
  void an_event_loop_of_the_jdk_has_points_that_name_its_peer() throws IOException {
    on.send("sendAsync");
    on.sync();

    assertThat(found)
        .extracting(Point::name)
        .anyMatch(name -> name.matches("before socket read at SocketTube.java:\\d+ with pay"));
  }

  @Test
  void only_the_link_whose_traffic_passes_no_hook_is_unseen() throws IOException {
    assertThat(List.of(on.send("send"), on.send("channel"))).containsOnly("ok");

    assertThat(audit(Kind.LINK))
        .containsExactly("any->app SEEN", "app->mail UNSEEN", "app->pay SEEN");
  }

  @Test
  void a_hidden_connection_is_noticed_beside_the_seen_ones_of_its_link(@TempDir Path own)
      throws IOException {
    try (var mixed = new AgentCluster(stack(PAY), own)) {
      assertHiddenConnectionsAreNoticed(mixed);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_child_process_is_unseen_if_it_recurs(@TempDir Path own) throws IOException {
    try (var parent = new AgentCluster(stack(PAY), own)) {
      parent.discover(List.of());
      var results = new ArrayList<List<String>>();
      for (String command : List.of("send", "spawn", "send", "spawn")) {
        assertThat(parent.send(command)).isEqualTo("ok");
        results.add(texts(parent.points.audit(List.of(parent.node), List.of()), Kind.PROCESS));
      }

      assertThat(results)
          .containsExactly(List.of(), List.of(), List.of(), List.of("app->children UNSEEN"));
    }
  }

  @Test
  void the_links_between_nodes_with_packets_are_unmeasured(@TempDir Path own) throws IOException {
    var problem = PacketSupport.problem();
    assumeTrue(problem.isEmpty(), problem::orElseThrow);
    var command =
        JavaCommand.of(FileNode.class)
            .classPath(AgentCluster.CLASS_PATH)
            .archived(false)
            .arguments("${host}", "${port}", "${data}");
    var backend = ProcessBackend.of(2, command).readyWhenLogged(AgentNode.READY).packets();
    try (var direct = new AgentCluster(backend, own)) {
      direct.discover(List.of());

      assertThat(texts(direct.points.audit(List.of(direct.node), List.of()), Kind.LINK))
          .contains("n1->peers UNMEASURED");
    }
  }

  /** Takes an {@link IoNode} named {@code app} that sends all its requests to {@code pay}. */
  static void assertHiddenConnectionsAreNoticed(AgentCluster mixed) throws IOException {
    mixed.discover(List.of());
    var results = new ArrayList<Boolean>();
    for (String second : List.of("send", "send", "send", "channel", "channel")) {
      assertThat(List.of(mixed.send("send"), mixed.send(second))).containsOnly("ok");
      var measures = mixed.points.audit(List.of(mixed.node), List.of());
      results.add(texts(measures, Kind.LINK).contains("app->pay UNSEEN"));
    }

    assertThat(results).containsExactly(false, false, false, false, true);
  }

  @Test
  void only_the_files_that_change_without_a_hook_are_unseen() throws IOException {
    for (String command :
        List.of("rename", "append", "plain append dot overwrite replace delete resize log")) {
      assertThat(on.send(command)).isEqualTo("ok");
      assertThat(audit(Kind.FILE)).as(command).containsExactly("app/ SEEN");
    }

    for (String command :
        List.of(
            "hide",
            "failed append throw async",
            "mixed append async append",
            "renamed replace async")) {
      assertThat(on.send(command)).isEqualTo("ok");
    }

    assertThat(audit(Kind.FILE))
        .containsExactly(
            "app/failed UNSEEN",
            "app/mapped UNSEEN",
            "app/mixed UNSEEN",
            "app/renamed UNSEEN",
            "app/segment-N UNSEEN");
  }

  @Test
  void one_call_does_not_explain_the_later_traffic_of_its_link() {
    var io = new NodeIo("app");
    io.saw(Scope.OUTGOING, "db", Sight.POINTS);
    for (int second : List.of(1, 2, 3, 3, 3)) {
      io.endPeriod(Map.of("db", Instant.ofEpochSecond(second)));
    }
    assertThat(texts(io.measures(), Kind.LINK)).containsExactly("app->db SEEN");

    io.endPeriod(Map.of("db", Instant.ofEpochSecond(4)));

    assertThat(texts(io.measures(), Kind.LINK)).containsExactly("app->db UNSEEN");
  }
}
