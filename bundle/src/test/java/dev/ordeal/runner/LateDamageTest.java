package dev.ordeal.runner;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import dev.ordeal.workloads.Observer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Tests experiments with different acceptances that must share one open stack. */
@ExtendWith(OrdealExtension.class)
@Execution(CONCURRENT)
@Tag("ci")
class LateDamageTest {
  private static CustomFault fault(String name, Runnable damage) {
    var isActive = new AtomicBoolean();
    return CustomFault.of(
        name,
        (node, cluster) -> {
          isActive.set(true);
          return () -> {
            isActive.set(false);
            damage.run();
          };
        },
        (node, cluster) -> isActive.get());
  }

  @Test
  void an_accepted_duplicate_does_not_hide_a_late_one(Trial trial, @TempDir Path folder) {
    var lateFrom = new AtomicLong(Long.MAX_VALUE);
    var repeated = new CopyOnWriteArrayList<Object>();
    var newest = new AtomicReference<Object>();
    Observer rows =
        node -> {
          var all = new ArrayList<Object>(Warehouses.list("orders").observe(node));
          all.stream().reduce((older, newer) -> newer).ifPresent(newest::set);
          if (System.nanoTime() > lateFrom.get()) {
            all.add(all.get(0));
          }
          all.addAll(repeated);
          return all;
        };
    Backend stack =
        Warehouses.stack(Warehouses.BOOKS)
            .withFault(
                fault("late", () -> lateFrom.set(System.nanoTime() + ofSeconds(2).toNanos())))
            .withFault(fault("known", () -> repeated.add(newest.get())));

    try (Cluster open = stack.open(new Site(1, folder, folder.resolve("data")))) {
      Run run =
          trial
              .on(open)
              .workload(
                  Actions.of("order", (http, id) -> http.post("/" + id))
                      .eventually(Effect.exactlyOnce("orders", rows))
                      .rate(10))
              .allExperiments()
              .recovery(ofSeconds(4))
              .exclude("app*", "the custom faults suffice")
              .accept("custom: known", "repeated-effect", "ticket 1")
              .run();

      run.assertAnomaly("repeated-effect");
      assertThat(run.experiments())
          .anyMatch(one -> one.name().equals("custom: late") && one.status() == Status.FAILED);
    }
  }
}
