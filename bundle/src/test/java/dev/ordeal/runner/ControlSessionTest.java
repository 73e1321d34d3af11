package dev.ordeal.runner;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import dev.ordeal.workloads.Observer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;

/** Tests the control on real processes. Generated applications cover its rules in virtual time. */
@ExtendWith(OrdealExtension.class)
@Execution(CONCURRENT)
@Tag("ci")
class ControlSessionTest {
  private final AtomicInteger stacks = new AtomicInteger();
  private final AtomicBoolean hadFault = new AtomicBoolean();

  private CustomFault mark(String name) {
    var isActive = new AtomicBoolean();
    return CustomFault.of(
        name,
        (node, cluster) -> {
          hadFault.set(true);
          isActive.set(true);
          return () -> isActive.set(false);
        },
        (node, cluster) -> isActive.get());
  }

  private Backend stack() {
    return Warehouses.stack(Warehouses.BOOKS).withFault(mark("mark"));
  }

  private static void failToRead(List<Object> rows) {
    throw new IllegalStateException("only one page");
  }

  /** Changes the observed rows after a custom fault, and perhaps also on the second stack. */
  private Trial changing(Trial trial, boolean isInControl, Consumer<List<Object>> change) {
    Observer rows =
        node -> {
          var all = new ArrayList<Object>(Warehouses.list("orders").observe(node));
          if (hadFault.get() || (isInControl && stacks.get() == 2 && !all.isEmpty())) {
            change.accept(all);
          }
          return all;
        };
    return trial
        .on(stack())
        .setup(nodes -> {
          stacks.incrementAndGet();
          hadFault.set(false);
        })
        .workload(
            Actions.of("order", (http, id) -> http.post("/" + id))
                .eventually(Effect.exactlyOnce("orders", rows))
                .rate(10))
        .allExperiments()
        .recovery(ofSeconds(6));
  }

  private Run run(Trial trial, boolean isInControl) {
    return changing(trial, isInControl, rows -> rows.add("welcome"))
        .exclude("app*", "one fault suffices")
        .run();
  }

  @Test
  void an_observer_that_also_fails_without_faults_ends_the_list(Trial trial) {
    Run run =
        changing(trial, true, ControlSessionTest::failToRead)
            .on(stack().withFault(mark("second")).withFault(mark("third")))
            .exclude("app*", "the custom faults suffice")
            .run();

    assertThatThrownBy(run::assertValid)
        .isInstanceOf(InconclusiveError.class)
        .hasMessageContaining("the system does not pass the check without faults");
    assertThat(stacks).as("two sessions and the control").hasValue(3);
  }

  @Test
  void an_observer_that_fails_on_two_stacks_ends_the_list(Trial trial) {
    Run run =
        changing(trial, false, ControlSessionTest::failToRead)
            .on(stack().withFault(mark("second")).withFault(mark("third")))
            .exclude("app*", "the custom faults suffice")
            .run();

    assertThatThrownBy(run::assertValid)
        .isInstanceOf(InconclusiveError.class)
        .hasMessageContaining("the same observer has failed on two stacks");
    assertThat(stacks).hasValue(2);
  }

  @Test
  void a_row_that_also_appears_without_faults_is_valid(Trial trial) {
    Run run = run(trial, true).assertValid();

    assertThat(stacks).hasValue(2);
    assertThat(run.directory().resolve("controls/1/history.jsonl")).isNotEmptyFile();
    assertThat(run.experiments())
        .anyMatch(one -> one.name().startsWith("custom") && one.status() == Status.PASSED);
  }

  @Test
  void a_row_that_needs_the_fault_is_an_anomaly(Trial trial) {
    Run run = run(trial, false).assertAnomaly("unexplained-effect");

    assertThat(stacks).hasValue(2);
    assertThat(run.experiments())
        .anyMatch(one -> one.name().startsWith("custom") && one.status() == Status.FAILED);
  }

  @Test
  void a_surplus_row_that_would_not_recur_is_inconclusive(Trial trial) {
    Consumer<List<Object>> numbers =
        rows -> rows.addAll(stacks.get() == 1 ? List.of(-7L, -8L) : List.of(-7L));
    Run run = changing(trial, true, numbers).exclude("app*", "one fault suffices").run();

    assertThatThrownBy(run::assertValid)
        .isInstanceOf(InconclusiveError.class)
        .hasMessageContaining(".otherWriters()");
  }
}
