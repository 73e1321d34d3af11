package dev.ordeal.nemesis;

import static dev.ordeal.harness.generator.Generators.invoke;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.running.RunningBackend;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests faults on systems that are already running: which faults work, and that the others are
 * rejected with a hint before the trial.
 */
@Tag("ci")
class RunningSystemsTest {
  @TempDir private Path store;
  private HttpServer server;

  /** Starts an HTTP service on a new random port each time, as a user's test would. */
  @BeforeEach
  void begin() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    // The first request loads classes, which on a busy machine outlasts the clients' timeout.
    var url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/").toURL();
    assertThat(((HttpURLConnection) url.openConnection()).getResponseCode()).isEqualTo(204);
  }

  @AfterEach
  void end() {
    server.stop(0);
  }

  private RunningBackend service() {
    return RunningBackend.at(() -> "127.0.0.1:" + server.getAddress().getPort());
  }

  private static Client connect(Node node) {
    var url = URI.create("http://127.0.0.1:" + node.address().getPort() + "/");
    return op -> {
      var call = (HttpURLConnection) url.toURL().openConnection();
      call.setConnectTimeout(100);
      call.setReadTimeout(100);
      return call.getResponseCode() == 204 ? op.ok() : op.fail("not served");
    };
  }

  private Trial trial(Client.Connector connector, Fault fault) {
    var requests = invoke("ask").repeat().stagger(ofMillis(10));
    return Rehearsal.in(store)
        .trial(fault.every(ofMillis(600)).lasting(ofMillis(250)))
        .workload(
            new Workload(
                "asking",
                connector,
                requests,
                invoke("ask").untilOk(),
                "none",
                history -> Verdict.valid()))
        .time(ofMillis(1_500));
  }

  static Stream<Fault> possible() {
    return Stream.of(Fault.partition(Shape.CLIENTS), Fault.kill(Targets.all()));
  }

  @ParameterizedTest
  @MethodSource("possible")
  void client_links_are_disturbed_and_nodes_are_killed_by_the_configured_actions(Fault fault) {
    trial(RunningSystemsTest::connect, fault)
        .on(service().kills(node -> end(), node -> begin()))
        .run()
        .assertValid();
  }

  @Test
  void a_library_in_this_jvm_is_killed_by_the_configured_action() {
    var isOpen = new AtomicBoolean(true);
    trial(node -> op -> isOpen.get() ? op.ok() : op.fail("closed"), Fault.stop(Targets.all()))
        .on(RunningBackend.inThisJvm().stops(node -> isOpen.set(false), node -> isOpen.set(true)))
        .run()
        .assertValid();
  }

  @Test
  void a_kill_of_a_library_that_no_client_notices_is_confirmed_only_by_a_readiness_check() {
    var isOpen = new AtomicBoolean(true);
    var library =
        RunningBackend.inThisJvm().kills(node -> isOpen.set(false), node -> isOpen.set(true));
    var trial = trial(node -> op -> op.ok(), Fault.kill(Targets.all()));

    assertThat(trial.on(library).run().text()).contains("is INCONCLUSIVE", ".readyWhen(...)");
    var confirmed = trial.on(library.readyWhen(node -> isOpen.get())).run().verdict().evidence();
    assertThat(confirmed.faults().get("kill").bit()).isPositive();
    assertThat(confirmed.causes()).extracting(Gap::code).isSubsetOf("nodes-bypassed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill all", "stop all", "bounce all", "power-loss all"})
  void an_action_without_effect_on_a_library_is_not_confirmed(String text) throws Exception {
    var fault = Plan.parse(text).faults().get(0);
    var immune =
        RunningBackend.inThisJvm().kills(node -> {}, node -> {}).stops(node -> {}, node -> {});
    try (var cluster =
        immune.readyWhen(node -> true).open(new Site(7, store, store.resolve("data")))) {
      assertThat(Testbed.inject(fault.once(ofSeconds(1)).nemesis(), fault, 0, cluster))
          .asString()
          .contains("bit=false", "probe: answered");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill all", "pause all"})
  void an_action_without_effect_is_not_confirmed_on_a_server_that_ignores_probes(String text)
      throws Exception {
    var fault = Plan.parse(text).faults().get(0);
    var incomplete = Question.saying("GET / HTTP/1.1");
    var backend =
        service().kills(node -> {}, node -> {}).pauses(node -> {}, node -> {}).probe(incomplete);
    try (var cluster = backend.open(new Site(7, store, store.resolve("data")))) {
      assertThat(Testbed.inject(fault.once(ofSeconds(1)).nemesis(), fault, 0, cluster))
          .asString()
          .contains("bit=false", "did not respond to probes before the fault either");
    }
  }

  static Stream<Arguments> impossible() {
    return Stream.of(
        arguments(
            Fault.kill(Targets.one()), "kill nodes: Ordeal did not start the nodes", ".kills("),
        arguments(Fault.rollingRestart(Targets.all()), "restart nodes: Ordeal did not", ".stops("),
        arguments(
            Fault.pause(Targets.one()), "pause nodes: Ordeal did not start the nodes", ".pauses("),
        arguments(Fault.partition(Shape.HALVES), "cut links: Ordeal did not", "Shape.CLIENTS"),
        arguments(
            Fault.fullDisk(Targets.one()),
            "fill the disks of nodes: Ordeal did",
            "a ProcessBackend"),
        arguments(Fault.stall(Targets.one(), ofSeconds(1)), "Ordeal did not", "a ProcessBackend"),
        arguments(
            Fault.bumpClock(Targets.one(), ofSeconds(1)), "Ordeal did not", "ContainerBackend"));
  }

  @ParameterizedTest
  @MethodSource("impossible")
  void an_unsupported_fault_is_rejected_before_the_trial_with_a_hint(
      Fault fault, String what, String hint) {
    var trial = trial(RunningSystemsTest::connect, fault).on(service());
    assertThatThrownBy(trial::run)
        .isInstanceOf(SetupFailure.class)
        .hasMessageStartingWith("the running backend cannot ")
        .hasMessageContaining(what)
        .hasMessageContaining(hint);
  }
}
