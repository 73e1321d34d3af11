package dev.ordeal.systems.links;

import static dev.ordeal.systems.links.LinkObligationsTest.LOSSES;
import static dev.ordeal.systems.links.LinkObligationsTest.codes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.services.FaultLink;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.explore.Exploration;
import dev.ordeal.results.internal.store.StoredExperiments;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.links.Forwarder.Trait;
import dev.ordeal.systems.raft.RaftTrials;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the obligations of links on real processes, with correct and with miswired applications.
 */
@Tag("long")
@ExtendWith(OrdealExtension.class)
class LinkObligationsTrial {
  @Test
  void an_outage_exposes_the_bug(Trial trial) {
    // Later orders must succeed, or the missing ones could be the backlog of a stalled consumer.
    Forwarders.trial(trial, Trait.LOSSY)
        .faults(Plan.parse("partition app->ledger refuse, once for 1 s after 1 s"))
        .time(ofSeconds(10))
        .recovery(ofSeconds(10))
        .run()
        .assertAnomaly("lost-effect");
  }

  @ParameterizedTest
  @EnumSource(names = {"BYPASSES", "BYPASSES_TO_SECOND_PORT"})
  void short_connections_past_the_link_are_found(Trait bypass, Trial trial) {
    Run run =
        Forwarders.trial(trial, bypass, Trait.NO_POOL).faults(LOSSES).time(ofSeconds(8)).run();

    assertThat(codes(run))
        .containsAnyOf("link-bypassed:app->ledger", "link-unverified:app->ledger");
  }

  @ParameterizedTest
  @ValueSource(strings = {"NO_POOL", "RESETS", "NO_POOL RESETS", "NO_POOL RESETS_DIRECT"})
  void a_small_share_of_the_traffic_may_not_bypass_the_link(String closing, Trial trial) {
    var traits = Stream.of(("BYPASSES RARELY " + closing).split(" ")).map(Trait::valueOf);
    Run run =
        Forwarders.trial(trial, traits.toArray(Trait[]::new))
            .faults(Plan.parse("lose-responses app->ledger 0.3, 2 s of every 5 s"))
            .time(ofSeconds(15))
            .run();

    assertThat(codes(run))
        .containsAnyOf("link-bypassed:app->ledger", "link-unverified:app->ledger");
  }

  @Test
  void a_slow_load_of_reset_connections_may_not_bypass_the_link(Trial trial) {
    Run run =
        Forwarders.trial(trial, Trait.BYPASSES, Trait.NO_POOL, Trait.RESETS)
            .workload(Forwarders.orders().rate(5))
            .time(ofSeconds(15))
            .run();

    assertThat(codes(run))
        .containsAnyOf("link-bypassed:app->ledger", "link-unverified:app->ledger");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "partition random-halves refuse, 4 s of every 5 s",
        "kill all, 200 ms of every 5 s",
        "pause majority, 2 s of every 3 s"
      })
  void nodes_that_reconnect_together_do_not_bypass_their_links(String faults, Trial trial) {
    RaftTrials.correct(trial.on(Clusters.processes("raft")))
        .faults(Plan.parse(faults + "; and slow random-halves 20 ms, 1 s of every 2 s"))
        .time(ofSeconds(20))
        .run()
        .assertValid();
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_POOL", "RESETS"})
  void a_connection_for_each_request_meets_every_fault_beside_a_direct_observer(
      Trait closing, Trial trial) {
    var orders =
        Forwarders.orders()
            .always(node -> Forwarders.ids(node).stream().filter(String::isBlank).toList());

    Forwarders.trial(trial, Trait.NO_POOL, closing)
        .workload(orders)
        .faults(Plan.dependenciesOf("app"))
        .time(ofSeconds(20))
        .run()
        .assertValid();
  }

  @Test
  void faults_are_repeated_until_they_meet_sparse_traffic(Trial trial) {
    Forwarders.trial(trial, Trait.BATCHES)
        .faults(Plan.parse("dependencies-of app but kill app, pause app"))
        .time(ofSeconds(40))
        .run()
        .assertValid();
  }

  @Test
  void two_lists_in_one_plan_take_turns(Trial trial) {
    Plan list = Plan.parse("dependencies-of app but pause app, silence everybody");
    Run run = Forwarders.trial(trial).faults(Plan.together(list, list)).run().assertValid();

    String marks =
        run.history().stream()
            .filter(op -> op.isNemesis() && !op.type().completes())
            .map(Op::f)
            .filter(Set.of("agenda", "step", "recovery-check")::contains)
            .collect(Collectors.joining(" "));
    assertThat(marks)
        .matches("agenda agenda(( recovery-check)+( step( recovery-check)+)+ agenda){2}");
  }

  @Test
  void a_list_continues_on_a_fresh_stack_when_its_observer_has_become_slow(Trial trial)
      throws IOException {
    var starts = new AtomicInteger();
    var calls = new AtomicInteger();
    Actions orders =
        Actions.of("order", (http, id) -> http.post("/" + id))
            .eventually(
                Effect.exactlyOnce(node -> {
                  // The delay stands for the cost of many rows, and synchronises nothing.
                  boolean isSlow = starts.get() == 1 && calls.incrementAndGet() > 6;
                  Waiting.pause(isSlow ? ofSeconds(3) : Duration.ZERO);
                  return Forwarders.ids(node);
                }))
            .quietPeriod(Duration.ofMillis(300));
    Run run =
        trial
            .on(Forwarders.stack())
            .setup(nodes -> starts.incrementAndGet())
            .workload(orders)
            .recovery(ofSeconds(10))
            .allExperiments()
            .exclude("* for *", "it is long")
            .exclude("app: *", "it is not needed")
            .run()
            .assertValid();

    var sessions = StoredExperiments.in(run.directory()).orElseThrow().judge().log().sessions();
    assertThat(sessions).filteredOn(one -> one.attempts().size() > 2).hasSizeGreaterThan(1);
  }

  @Test
  void everything_fits_one_dependency(Trial trial) {
    Forwarders.trial(trial).faults(Plan.everything()).time(ofSeconds(25)).run().assertValid();
  }

  @Test
  void a_wait_in_an_unknown_protocol_is_inconclusive(Trial trial) {
    Run run =
        Forwarders.trial(trial, Trait.NO_TIMEOUT)
            .faults(Plan.parse("silence app->ledger, once for 1 s after 1 s"))
            .recovery(ofSeconds(10))
            .run();

    assertThat(codes(run)).containsExactly("connections-hung:app->ledger");
  }

  @ParameterizedTest
  @CsvSource({
    "BYPASSES, link-bypassed:app->ledger",
    "BYPASSES_TO_SECOND_PORT, link-unverified:app->ledger",
    "CACHES_PORT, ''"
  })
  void a_running_dependency_can_be_bypassed(Trait trait, String expected, Trial trial)
      throws IOException {
    var ledger = new Ledger(0);
    try {
      var stack = Stack.of(Forwarders.app(running(ledger), trait));
      Run run = Forwarders.trial(trial).on(stack).faults(LOSSES).time(ofSeconds(5)).run();

      if (expected.isEmpty()) {
        run.assertValid();
      } else {
        assertThat(codes(run)).contains(expected);
      }
    } finally {
      ledger.stop();
    }
  }

  @Test
  void a_plan_for_dependencies_does_not_pass_over_an_undeclared_one(Trial trial)
      throws IOException {
    var ledger = new Ledger(0);
    try {
      var decoy = Service.java("other", Ledger.class).arguments("${port}").probe(Forwarders.PING);
      var app =
          Service.java("app", Forwarder.class)
              .dependsOn(decoy)
              .arguments("${port}", "" + ledger.port())
              .readyAt("/");
      var orders = Actions.of("order", (http, id) -> http.post("/" + id)).always(() -> List.of());
      Run run =
          trial
              .on(Stack.of(app))
              .workload(orders)
              .faults(Plan.dependenciesOf("app"))
              .time(ofSeconds(15))
              .run();

      assertThat(codes(run)).contains("link-unplanned:app->undeclared");
    } finally {
      ledger.stop();
    }
  }

  private static Service running(Ledger ledger) {
    return Service.running("ledger", () -> "127.0.0.1:" + ledger.port()).probe(Forwarders.PING);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CACHES_PORT",
        "NO_POOL",
        "BYPASSES CACHES_PORT",
        "BYPASSES NO_POOL",
        "BYPASSES RARELY",
        "BYPASSES_TO_SECOND_PORT"
      })
  void an_application_in_this_jvm_is_distinguished_from_a_connected_observer(
      String names, Trial trial) throws IOException {
    var traits = Stream.of(names.split(" ")).map(Trait::valueOf).toList();
    var ledger = new Ledger(0);
    try (var link = FaultLink.between("app", running(ledger));
        var observer = new Socket(InetAddress.getLoopbackAddress(), ledger.port())) {
      var app = new Forwarder(0, link.address().port(), traits);
      var stack = Stack.of(Service.running("app", app::address).dependsOn(link));
      var orders =
          Forwarders.orders().eventually(Effect.atMostOnce(() -> Ledger.call(observer, "ids")));
      Run run =
          Forwarders.trial(trial)
              .on(stack)
              .workload(orders)
              .faults(LOSSES)
              .time(ofSeconds(5))
              .run();
      app.stop();

      if (names.startsWith("BYPASSES")) {
        assertThat(codes(run)).contains("link-unverified:app->ledger");
      } else {
        run.assertValid();
      }
    } finally {
      ledger.stop();
    }
  }

  @Test
  void a_handshake_of_the_clients_does_not_show_that_they_use_their_links(Trial trial) {
    Client.Connector connector =
        node -> {
          var direct = node.direct("ledger");
          var socket = new Socket(direct.host(), direct.port());
          var calls = new AtomicInteger();
          return Client.on(
                  "order",
                  op -> {
                    if (calls.getAndIncrement() % 10 == 0) {
                      new Socket(node.address().getAddress(), node.address().getPort()).close();
                    }
                    Ledger.call(socket, "add " + op.value());
                    return op.ok();
                  })
              .closing(socket);
        };
    var ledger = Service.java("ledger", Ledger.class).arguments("${port}").probe(Forwarders.PING);
    Run run =
        trial
            .on(Stack.of(ledger))
            .workload(
                Actions.of("order", connector).eventually(Effect.exactlyOnce(Forwarders::ids)))
            .faults(Plan.parse("partition clients, 1 s of every 2 s"))
            .time(ofSeconds(7))
            .run();

    assertThat(codes(run)).contains("link-unverified:clients");
  }

  @ParameterizedTest
  @CsvSource({"BYPASSES, INCONCLUSIVE", "NO_POOL, VALID"})
  void an_exploration_needs_the_link_to_carry_the_traffic(
      Trait trait, String outcome, Trial trial) {
    var app = trial.on(Forwarders.stack(trait)).workload(Forwarders.orders()).time(ofSeconds(4));
    var result = Exploration.of(app).threads(1).atMostRuns(8).run(ofSeconds(300));

    assertThat(result.outcome().name()).as(result.text()).isEqualTo(outcome);
    if (trait == Trait.BYPASSES) {
      assertThatThrownBy(result::assertValid).hasMessageContaining("link-bypassed:app->ledger");
    }
  }
}
