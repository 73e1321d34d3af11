package dev.ordeal.runner;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;

/**
 * Tests that one restart or check serves several experiments, and that each keeps its own result.
 */
@ExtendWith(OrdealExtension.class)
@Execution(CONCURRENT)
@Tag("ci")
class SharedFaultsTest {
  private static Trial transfers(Trial trial, boolean recovers, String... others) {
    var app =
        Service.java("app", Transfers.class)
            .dependsOn(Warehouses.BOOKS)
            .arguments("${port}", "${books.address}", Boolean.toString(recovers))
            .readyAt("/");
    var transfers =
        Actions.of("transfer", (http, id) -> http.post("/" + id))
            .eventually(
                Effect.exactlyOnce(Warehouses.list("debits")),
                Effect.exactlyOnce(Warehouses.list("credits")))
            .quietPeriod(Duration.ofMillis(300));
    Trial all = trial.on(Stack.of(app)).workload(transfers).recovery(ofSeconds(4)).allExperiments();
    for (String names : List.of("app->*", "app: pause*", "app: restart*", "app: kill")) {
      all = all.exclude(names, "it shares no restart");
    }
    for (String names : others) {
      all = all.exclude(names, "it would prolong this test");
    }
    return all;
  }

  private static List<String> names(Run run, Status status) {
    return run.experiments().stream()
        .filter(one -> one.status() == status)
        .map(ExperimentResult::name)
        .toList();
  }

  @Test
  void the_requests_of_waiting_clients_share_their_kills_and_stops(Trial trial) {
    Run run = transfers(trial, true).run().assertValid();

    assertThat(names(run, Status.PASSED)).filteredOn(name -> name.contains("kill")).hasSize(4);
    assertThat(names(run, Status.PASSED)).filteredOn(name -> name.contains("stop")).hasSize(3);
    var faults = run.verdict().evidence().faults();
    assertThat(faults.get("kill").bit()).isBetween(1, 3);
    assertThat(faults.get("deploy").bit()).isBetween(1, 2);
  }

  @Test
  void the_failure_of_a_shared_check_is_traced_to_its_experiment(Trial trial) {
    Trial quick = Warehouses.trial(trial, Warehouses.BOOKS, Warehouse.Bug.RESHIPS).quick();
    for (String names : List.of("app: *", "*: lose*", "*: refuse*", "*: silence*")) {
      quick = quick.exclude(names, "it has another check");
    }

    Run run = quick.run();

    run.assertAnomaly("repeated-effect");
    assertThat(names(run, Status.FAILED))
        .containsExactly("app->books: return 503 after processing POST /shipments/N");
    assertThat(names(run, Status.PASSED)).filteredOn(name -> name.contains("503")).hasSize(2);
  }

  @Test
  void a_failure_is_that_of_the_only_experiment_that_fails_alone(Trial trial) {
    Run run = transfers(trial, false, "app: stop*", "*kill after*", "*/debits*").run();

    run.assertAnomaly("partial-effect");
    assertThat(names(run, Status.FAILED))
        .containsExactly("app: kill before POST /credits/N to books");
    assertThat(names(run, Status.PASSED)).contains("app: kill before POST /notes/N to books");
  }
}
