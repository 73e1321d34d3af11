package dev.ordeal.harness;

import static dev.ordeal.harness.generator.Generators.invoke;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.internal.capabilities.Assertions;
import dev.ordeal.harness.cluster.internal.capabilities.Points;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the assertions of simulated nodes, and invariants over them. */
class SimulatedAssertionsTest {
  @TempDir private Path store;

  /** Responds to clients, and counts a tick every 100 ms. */
  private static final class Ticker implements SimulatedNode {
    private final BiConsumer<SimulatedHost, Integer> onTick;
    private @Nullable SimulatedHost host;
    private int ticks;

    Ticker(BiConsumer<SimulatedHost, Integer> onTick) {
      this.onTick = onTick;
    }

    @Override
    public void start(SimulatedHost given) {
      host = given;
      onTick.accept(given, ticks);
      given.after(
          ofMillis(100),
          () -> {
            ticks++;
            start(given);
          });
    }

    @Override
    public void receive(String src, Map<String, @Nullable Object> body) {
      Object id = Objects.requireNonNull(body.get("msg_id"));
      Objects.requireNonNull(host).send(src, Map.of("type", "ok", "in_reply_to", id));
    }
  }

  private static SimulatedBackend ticking(BiConsumer<SimulatedHost, Integer> onTick) {
    return SimulatedBackend.of(2, name -> new Ticker(onTick));
  }

  private static SimulatedBackend plain() {
    return ticking((host, ticks) -> {});
  }

  private Trial trial(SimulatedBackend backend) {
    var pings = invoke("ping").repeat().stagger(ofMillis(50));
    return Trial.named("assertions")
        .faults(NoFaults.PLAN)
        .on(backend)
        .workload(
            new Workload(
                "pings",
                RpcClient.connector(ofSeconds(1)),
                pings,
                Generators.nothing(),
                "none",
                history -> Verdict.valid()))
        .time(ofSeconds(1))
        .seed(1)
        .store(RunStore.at(store));
  }

  private static List<String> reasons(Verdict verdict) {
    return verdict.anomalies().stream().map(Anomaly::because).toList();
  }

  @Test
  void a_false_assertion_is_reported_once_and_again_from_the_stored_history() {
    Run run =
        trial(ticking((host, ticks) -> host.always(ticks < 3 || host.name().equals("n1"), "few")))
            .run();

    run.assertAnomaly("failed-assertion");
    assertThat(reasons(run.verdict()))
        .singleElement()
        .asString()
        .matches(
            "the assertion \"few\" \\(SimulatedAssertionsTest.java:\\d+\\) was false on n2 at"
                + " 0.300s");
    var stored = StoredRun.open(run.directory());
    var again =
        EvidenceOf.complete(
            Verdict.valid(), stored.reading().history(), Map.of(), stored.info().expected());
    assertThat(reasons(again)).isEqualTo(reasons(run.verdict()));
  }

  @Test
  void an_assertion_that_fails_during_the_first_start_is_reported() {
    Run run = trial(ticking((host, ticks) -> host.always(ticks > 0, "started"))).run();

    assertThat(reasons(run.verdict())).singleElement().asString().endsWith("on n1 at 0.000s");
  }

  @Test
  void an_invariant_sees_the_state_between_two_events_of_one_instant() {
    Run run =
        trial(plain().invariant("in step", Ticker.class, SimulatedAssertionsTest::inStep)).run();

    assertThat(reasons(run.verdict()))
        .singleElement()
        .asString()
        .startsWith("the invariant \"in step\" (SimulatedAssertionsTest.java:")
        .endsWith("was false at 0.100s, after an event on n1");
  }

  private static boolean inStep(Map<String, Ticker> nodes) {
    return nodes.values().stream().map(node -> node.ticks).distinct().count() == 1;
  }

  @Test
  void an_invariant_that_throws_is_a_harness_failure() {
    var backend =
        plain()
            .invariant(
                "careless",
                Ticker.class,
                nodes -> nodes.values().stream().allMatch(node -> 1 / (2 - node.ticks) >= 0));

    assertThatThrownBy(trial(backend)::run)
        .isInstanceOf(HarnessFailure.class)
        .hasMessageContaining("the invariant \"careless\"")
        .hasRootCauseInstanceOf(ArithmeticException.class);
  }

  @Test
  void an_invariant_over_a_class_that_no_node_has_is_rejected() {
    assertThatThrownBy(trial(plain().invariant("void", String.class, Map::isEmpty))::run)
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("applies to no node: the factory creates no java.lang.String");
  }

  @Test
  void a_blank_or_repeated_name_is_rejected() {
    var backend = plain().invariant("one", Ticker.class, nodes -> true);

    assertThatThrownBy(() -> backend.invariant("one", Ticker.class, nodes -> true))
        .hasMessage("there is already an invariant named \"one\"");
    assertThatThrownBy(() -> backend.sometimes(" ")).hasMessageContaining("must not be blank");
  }

  @Test
  void assertions_that_hold_leave_the_history_unchanged() {
    var asserting =
        ticking(
                (host, ticks) -> {
                  host.always(ticks >= 0, "counts");
                  host.sometimes(ticks == 2, "second tick");
                })
            .invariant("two nodes", Ticker.class, nodes -> nodes.size() == 2);

    assertThat(trial(asserting).run().directory().resolve("history.jsonl"))
        .hasSameBinaryContentAs(trial(plain()).run().directory().resolve("history.jsonl"));
  }

  @Test
  void a_sometimes_that_never_held_is_a_note_on_a_valid_run() {
    Run run =
        trial(
                ticking((host, ticks) -> host.sometimes(ticks < 0, "negative"))
                    .sometimes("unreached"))
            .run();

    run.assertValid();
    assertThat(run.text()).contains("not covered: \"unreached\", \"negative\" never held");
  }

  @Test
  void the_capability_reports_points_and_outlives_the_cluster() {
    var backend =
        ticking((host, ticks) -> host.sometimes(ticks == 2, "second tick"))
            .sometimes("unreached")
            .invariant("n2 runs", Ticker.class, nodes -> nodes.containsKey("n2"));
    var points = new ArrayList<String>();
    Assertions assertions;
    try (var cluster = backend.open(new Site(1, store, store.resolve("data")))) {
      assertions = cluster.capability(Assertions.class).orElseThrow();
      cluster.capability(Points.class).orElseThrow().follow((n, at) -> points.add(n + " " + at));
      assertThat(assertions.takeFailures()).isEmpty();
      cluster.capability(Processes.class).orElseThrow().kill(cluster.nodes().get(1));
      var time = cluster.capability(VirtualTime.class).orElseThrow();
      while (time.runNext(ofSeconds(1).toNanos())) {}
    }

    assertThat(points)
        .filteredOn(at -> at.contains("some"))
        .containsExactly("n1 sometimes second tick");
    assertThat(assertions.sometimes()).isEqualTo(Map.of("unreached", false, "second tick", true));
    assertThat(assertions.takeFailures()).map(one -> one.name()).containsExactly("n2 runs");
  }
}
