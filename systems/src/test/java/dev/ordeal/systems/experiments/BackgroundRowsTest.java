package dev.ordeal.systems.experiments;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import dev.ordeal.workloads.Observer;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;

/** Tests the control session, which distinguishes an application's own rows from damage. */
@ExtendWith(OrdealExtension.class)
@Execution(CONCURRENT)
@Tag("ci")
class BackgroundRowsTest {
  private final AtomicInteger stacks = new AtomicInteger();
  private final AtomicBoolean hadFault = new AtomicBoolean();

  /** A row appears with the only fault, and perhaps also on the second stack, which has none. */
  private Run run(Trial trial, boolean isInControl) {
    var isActive = new AtomicBoolean();
    var fault =
        CustomFault.of(
            "mark",
            (node, cluster) -> {
              hadFault.set(true);
              isActive.set(true);
              return () -> isActive.set(false);
            },
            (node, cluster) -> isActive.get());
    Observer rows =
        node -> {
          var all = new ArrayList<Object>(Warehouses.list("orders").observe(node));
          if (hadFault.get() || (isInControl && stacks.get() == 2 && !all.isEmpty())) {
            all.add("welcome");
          }
          return all;
        };
    return trial
        .on(Warehouses.stack(Warehouses.BOOKS).withFault(fault))
        .setup(
            nodes -> {
              stacks.incrementAndGet();
              hadFault.set(false);
            })
        .workload(
            Actions.of("order", (http, id) -> http.post("/" + id))
                .eventually(Effect.exactlyOnce("orders", rows))
                .rate(10))
        .allExperiments()
        .exclude("app*", "one fault suffices")
        .recovery(ofSeconds(6))
        .run();
  }

  @Test
  void a_row_that_also_appears_without_faults_is_valid(Trial trial) {
    Run run = run(trial, true).assertValid();

    assertThat(stacks).hasValue(3);
    assertThat(run.experiments())
        .anyMatch(one -> one.name().startsWith("custom") && one.status() == Status.PASSED);
  }

  @Test
  void a_row_that_needs_the_fault_is_an_anomaly(Trial trial) {
    run(trial, false).assertAnomaly("unexplained-effect");

    assertThat(stacks).hasValue(2);
  }
}
