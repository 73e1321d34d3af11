package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.history.FailureCause;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.io.TempDir;

/** A shop under a short baseline and steps of a few actions, in virtual time. */
abstract class ShortSteps {
  @TempDir private Path store;
  final Testbed testbed = new Testbed(new SplittableRandom(1), 2, Set.of());
  final List<Long> rows = new ArrayList<>();
  final List<Long> mails = new ArrayList<>();
  int kills;

  ShortSteps() {
    testbed.onKill(any -> kills++);
  }

  /** Each order has a row at once, and is passed to a worker. */
  Actions orders(BiConsumer<String, Long> worker) {
    return orders(() -> true, worker);
  }

  Actions orders(BooleanSupplier isUp, BiConsumer<String, Long> worker) {
    Client.Connector clients =
        node ->
            op -> {
              if (!isUp.getAsBoolean()) {
                return op.fail(FailureCause.ERROR, "circuit open");
              }
              rows.add((Long) op.value());
              worker.accept(node.name(), (Long) op.value());
              return op.ok();
            };
    return Actions.of("order", testbed.inVirtualTime(clients))
        .eventually(
            Effect.exactlyOnce("rows", () -> rows), Effect.exactlyOnce("mails", () -> mails));
  }

  void mail(String node, long id) {
    mailIf(true, id);
  }

  void mailIf(boolean works, long id) {
    if (works) {
      testbed.after(ofMillis(20).toNanos(), () -> mails.add(id));
    }
  }

  /** No action runs between a fault and its check. A recovery time of 0 stands for the default. */
  Trial trial(Actions actions, int steps, int recovery) {
    var outage = new Outage(testbed, List.of("n2"), ofMillis(60), Duration.ZERO);
    Trial trial =
        Trial.named("steps")
            .on(testbed.cluster)
            .workload(actions.workload())
            .faults(new OutageSteps(outage, steps, false, Duration.ZERO))
            .waive("fault-without-load")
            .time(ofMinutes(10))
            .seed(1)
            .store(RunStore.at(store).withoutReports())
            .quiet();
    return recovery == 0 ? trial : trial.recovery(ofSeconds(recovery));
  }

  void atKill(int number, Runnable damage) {
    testbed.onKill(any -> {
      if (kills == number) {
        damage.run();
      }
    });
  }

  double seconds() {
    return testbed.now() / 1e9;
  }

  void assertEnd(Run run, int step, String... symptoms) {
    assertThat(run.verdict().anomalies())
        .as(run.text())
        .extracting(one -> Symptom.of(one).text())
        .containsOnly(symptoms);
    assertThat(run.verdict().evidence().causes())
        .as(run.text())
        .extracting(Gap::cause)
        .doesNotContain(
            Gap.Cause.STILL_RECOVERING, Gap.Cause.OBSERVER_FAILED, Gap.Cause.OBSERVER_MISMATCH);
    assertThat(kills).isEqualTo(step);
  }
}
