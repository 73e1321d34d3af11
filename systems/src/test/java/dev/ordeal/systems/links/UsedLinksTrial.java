package dev.ordeal.systems.links;

import static dev.ordeal.systems.links.LinkObligationsTest.codes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.results.internal.store.StoredExperiments;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.links.Forwarder.Trait;
import dev.ordeal.systems.raft.RaftTrials;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests, on real processes, the verdicts on applications that send all traffic through their links.
 */
@Tag("ci")
@ExtendWith(OrdealExtension.class)
class UsedLinksTrial {
  @Test
  void nodes_that_reconnect_together_do_not_bypass_their_links(Trial trial) {
    RaftTrials.correct(trial.on(Clusters.processes("raft")))
        .faults(
            Plan.parse(
                "kill all, 200 ms of every 5 s; and slow random-halves 20 ms, 1 s of every 2 s"))
        .time(ofSeconds(20))
        .run()
        .assertValid();
  }

  @Test
  void a_connection_for_each_request_meets_every_fault_beside_a_direct_observer(Trial trial) {
    var orders =
        Forwarders.orders()
            .always(node -> Forwarders.ids(node).stream().filter(String::isBlank).toList());

    Forwarders.trial(trial, Trait.NO_POOL, Trait.RESETS)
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
  void a_wait_in_an_unknown_protocol_is_inconclusive(Trial trial) {
    Run run =
        Forwarders.trial(trial, Trait.NO_TIMEOUT)
            .faults(Plan.parse("silence app->ledger, once for 1 s after 1 s"))
            .recovery(ofSeconds(10))
            .run();

    assertThat(codes(run)).containsExactly("connections-hung:app->ledger");
  }
}
