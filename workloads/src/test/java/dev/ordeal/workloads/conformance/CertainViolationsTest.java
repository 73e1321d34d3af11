package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.internal.run.TrialRun;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.store.NoOutput;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import dev.ordeal.workloads.Observer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which violations end a check without a wait. */
@Tag("ci")
class CertainViolationsTest extends ShortSteps {
  @ParameterizedTest
  @CsvSource({
    "invariant-violation in stock, true",
    "invariant-violation in stock, false",
    "reordered-events in log, true",
    "overlapping-runs in job, true",
    "repeated-effect in rows, true",
    "repeated-effect in rows, false"
  })
  void a_certain_violation_ends_its_own_check_without_a_wait(String symptom, boolean recovers) {
    int step = 23;
    var began = new AtomicLong();
    atKill(step, () -> began.set(testbed.now()));
    Actions orders = orders(() -> recovers || kills < step, this::mail);
    switch (Symptom.parse(symptom).observer()) {
      case "stock" ->
          orders = orders.always("stock", () -> kills == step ? List.of("sku") : List.of());
      case "log" ->
          orders =
              orders.inOrder(
                  Observer.named(
                      "log",
                      node -> kills < step ? List.of() : List.of(List.of(1, 2), List.of(1, 1))));
      case "job" ->
          orders =
              orders.recurring(
                  Observer.named(
                      "job",
                      node ->
                          LongStream.range(0, (long) (20 * seconds()))
                              .mapToObj(at -> List.of(at, at + (kills < step ? 1 : 2)))
                              .toList()),
                  ofMillis(50));
      default -> atKill(step, () -> rows.add(rows.get(0)));
    }
    assertEnd(trial(orders, 30, 0).run(), step, symptom);
    assertThat(testbed.now() - began.get()).isLessThan(ofSeconds(5).toNanos());
  }

  @Test
  void a_duplicate_id_ends_its_own_check() {
    var ids = new AtomicLong();
    atKill(23, ids::decrementAndGet);
    var orders =
        Actions.of("order", node -> op -> op.ok(ids.incrementAndGet()))
            .generatesId()
            .always("stock", () -> List.of());
    assertEnd(trial(orders, 30, 0).run(), 23, "duplicate-id");
  }

  @Test
  void a_brief_duplicate_and_a_slow_rollback_are_no_violations() {
    atKill(
        1,
        () -> {
          rows.add(0, rows.get(0));
          testbed.after(ofSeconds(1).toNanos(), () -> rows.remove(0));
        });
    Client.Connector clients =
        node ->
            op -> {
              Long id = (Long) op.value();
              rows.add(id);
              if (id % 9 > 0) {
                return op.ok();
              }
              testbed.after(ofSeconds(8).toNanos(), () -> rows.remove(id));
              return op.fail("sold out");
            };
    trial(Actions.of("order", clients).eventually(Effect.exactlyOnce("rows", () -> rows)), 2, 0)
        .run()
        .assertValid();
  }

  /** Runs a trial as a session in which the user accepts duplicates. */
  private static Verdict accepting(Trial trial) throws ReflectiveOperationException {
    var read = Trial.class.getDeclaredMethod("settings");
    read.setAccessible(true);
    var settings = (TrialSettings) read.invoke(trial.accept("*", "repeated-effect", "known"));
    return new TrialRun(settings, problems -> new NoOutput(settings, problems))
        .run(any -> {})
        .verdict();
  }

  @ParameterizedTest
  @CsvSource({
    "nothing, repeated-effect in rows, 40",
    "delay, repeated-effect in rows, 90",
    "loss, lost-effect in mails, 75",
    "late duplicate, repeated-effect in mails, 65"
  })
  void an_accepted_duplicate_hides_nothing(String other, String symptom, double most)
      throws ReflectiveOperationException {
    atKill(
        1,
        () -> {
          rows.addAll(List.copyOf(rows));
          long id = other.equals("loss") || other.equals("delay") ? mails.remove(0) : mails.get(0);
          if (other.equals("delay") || other.equals("late duplicate")) {
            testbed.after(ofSeconds(25).toNanos(), () -> mails.add(id));
          }
        });
    Verdict verdict = accepting(trial(orders(this::mail).quietPeriod(ofSeconds(30)), 3, 0));
    assertThat(verdict.anomalies())
        .extracting(one -> Symptom.of(one).text())
        .containsOnly("repeated-effect in rows", symptom);
    assertThat(verdict.evidence().causes())
        .noneMatch(gap -> gap.isOfRecovery() || gap.cause() == Gap.Cause.FINAL_STATE_UNKNOWN);
    assertThat(kills).isEqualTo(1);
    assertThat(seconds()).isBetween(30.0, most);
  }

  @Test
  void another_duplicate_gets_the_recovery_time_beside_an_accepted_one()
      throws ReflectiveOperationException {
    atKill(
        1,
        () -> {
          rows.add(rows.get(0));
          testbed.after(ofSeconds(18).toNanos(), () -> mails.add(mails.get(0)));
        });

    assertThat(accepting(trial(orders(this::mail), 3, 0)).anomalies())
        .extracting(one -> Symptom.of(one).text())
        .contains("repeated-effect in mails");
  }
}
