package dev.ordeal.systems.links;

import static dev.ordeal.systems.links.LinkObligationsTest.LOSSES;
import static dev.ordeal.systems.links.LinkObligationsTest.codes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.services.FaultLink;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.links.Forwarder.Trait;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests, on real processes, that an application which bypasses a link does not pass. */
@Tag("ci")
@ExtendWith(OrdealExtension.class)
class BypassedLinksTrial {
  @Test
  void short_connections_to_a_second_port_are_found(Trial trial) {
    Run run =
        Forwarders.trial(trial, Trait.BYPASSES_TO_SECOND_PORT, Trait.NO_POOL)
            .faults(LOSSES)
            .time(ofSeconds(8))
            .run();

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
}
