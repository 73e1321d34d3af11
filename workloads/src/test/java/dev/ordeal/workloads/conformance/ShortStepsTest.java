package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.PassedCheck;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.internal.run.TrialRun;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.store.NoOutput;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import dev.ordeal.workloads.Observer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what a check concludes from a short baseline and steps of a few actions, in virtual time.
 */
@Tag("ci")
class ShortStepsTest {
  @TempDir private Path store;
  private final Testbed testbed = new Testbed(new SplittableRandom(1), 2, Set.of());
  private final List<Long> rows = new ArrayList<>();
  private final List<Long> mails = new ArrayList<>();
  private int kills;

  ShortStepsTest() {
    testbed.onKill(any -> kills++);
  }

  /** Each order has a row at once, and is passed to a worker. */
  private Actions orders(BiConsumer<String, Long> worker) {
    return orders(() -> true, worker);
  }

  private Actions orders(BooleanSupplier isUp, BiConsumer<String, Long> worker) {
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

  private void mail(String node, long id) {
    mailIf(true, id);
  }

  private void mailIf(boolean works, long id) {
    if (works) {
      testbed.after(ofMillis(20).toNanos(), () -> mails.add(id));
    }
  }

  /** No action runs between a fault and its check. A recovery time of 0 stands for the default. */
  private Trial trial(Actions actions, int steps, int recovery) {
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

  private void atKill(int number, Runnable damage) {
    testbed.onKill(
        any -> {
          if (kills == number) {
            damage.run();
          }
        });
  }

  private double seconds() {
    return testbed.now() / 1e9;
  }

  private void assertEnd(Run run, int step, String... symptoms) {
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

  @ParameterizedTest
  @ValueSource(ints = {1, 150})
  void a_healthy_system_passes_each_check_at_once(int steps) {
    History history = trial(orders(this::mail), steps, 0).run().assertValid().history();
    assertThat(PassedCheck.in(history))
        .hasSize(steps + 1)
        .allMatch(one -> history.time(one.ended()) - history.time(one.began()) < 60e6);
  }

  static Stream<Arguments> deaths() {
    return Stream.of(
            "at once", "after a probe", "at the last action", "on a node", "on a partition")
        .flatMap(how -> Stream.of(0, 10).map(recovery -> Arguments.of(how, recovery)));
  }

  @ParameterizedTest
  @MethodSource("deaths")
  void a_worker_that_dies_with_nothing_pending_has_stalled(String how, int recovery) {
    var later = new AtomicInteger();
    var orders =
        orders(
            (node, id) ->
                mailIf(
                    kills == 0
                        || switch (how) {
                          case "at once" -> false;
                          case "after a probe" -> later.incrementAndGet() < 2;
                          case "at the last action" -> later.incrementAndGet() < 7;
                          case "on a node" -> node.equals("n1");
                          default -> id % 6 > 0;
                        },
                    id));
    assertEnd(trial(orders, 3, recovery).run(), 1, "stalled-effect in mails");
    assertThat(seconds()).isLessThan(recovery == 0 ? 72 : 12);
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 0", "1, 1, 10", "7, 7, 10", "1, 7, 10", "1, 7, 0"})
  void a_worker_that_drops_only_the_probes_has_lost_them(int from, int to, int recovery) {
    var later = new AtomicInteger();
    var orders =
        orders(
            (node, id) ->
                mailIf(kills == 0 || later.incrementAndGet() < from || later.get() > to, id));
    assertEnd(trial(orders, 3, recovery).run(), 1, "lost-effect in mails");
  }

  @ParameterizedTest
  @CsvSource({"10, 8, 16, true", "10, 8, 999, false", "0, 60, 120, true", "0, 60, 999, false"})
  void a_late_probe_gets_as_much_time_as_the_load(
      int recovery, int accepts, int works, boolean isCorrect) {
    var orders =
        orders(
            () -> kills == 0 || seconds() > accepts,
            (node, id) ->
                testbed.cluster.at(
                    kills == 0 ? 0 : ofSeconds(works).toNanos(), () -> mails.add(id)));
    Run run = trial(orders, 2, recovery).run();
    if (isCorrect) {
      run.assertValid();
    } else {
      assertEnd(run, 1, "stalled-effect in mails");
    }
  }

  @Test
  void a_dead_subscriber_leaves_the_items_of_the_probes() {
    var stale = new ArrayList<Long>();
    var orders =
        orders(
            (node, id) -> {
              mail(node, id);
              if (kills > 1 && node.equals("n2")) {
                stale.add(id);
              }
            });
    assertEnd(
        trial(orders.eventually("cache", () -> stale), 3, 10).run(),
        2,
        "invariant-not-restored in cache");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void a_stall_does_not_hide_vanished_rows(int recovery) {
    atKill(
        1,
        () -> {
          rows.clear();
          mails.clear();
          mails.add(7L);
        });
    assertEnd(
        trial(orders((node, id) -> mailIf(kills == 0, id)), 3, recovery).run(),
        1,
        "lost-effect in rows",
        "lost-effect in mails",
        "stalled-effect in mails");
  }

  @Test
  void a_backlog_elsewhere_does_not_excuse_a_vanished_row() {
    var later = new AtomicInteger();
    atKill(1, () -> rows.remove(0));
    Run run =
        trial(
                orders(
                    (node, id) ->
                        testbed.after(
                            kills * ofSeconds(3L * later.addAndGet(kills)).toNanos(),
                            () -> mails.add(id))),
                2,
                10)
            .run();
    assertThat(run.verdict().anomalies())
        .extracting(one -> Symptom.of(one).text())
        .containsOnly("lost-effect in rows");
    assertThat(run.verdict().evidence().causes())
        .extracting(Gap::cause)
        .contains(Gap.Cause.STILL_RECOVERING);
  }

  @Test
  void a_view_that_is_rebuilt_has_lost_nothing() {
    atKill(
        1,
        () -> {
          for (int second = 3; !mails.isEmpty(); second += 3) {
            long id = mails.remove(0);
            testbed.after(ofSeconds(second).toNanos(), () -> mails.add(id));
          }
        });
    trial(orders(this::mail), 2, 0).run().assertValid();
  }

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

  @ParameterizedTest
  @CsvSource({"1, 0", "40, 0", "1, 20", "40, 20"})
  void a_backlog_of_constant_size_whose_items_change_is_not_stuck(int page, int recovery) {
    var orders =
        orders(this::mail)
            .eventually(
                "unsent",
                () ->
                    LongStream.range(kills == 0 ? 200 : (long) seconds(), 200)
                        .limit(page)
                        .boxed()
                        .toList());
    Run run = trial(orders, 1, recovery).run();
    if (recovery == 0) {
      run.assertValid();
    } else {
      assertThat(run.verdict().anomalies()).isEmpty();
      assertThat(run.verdict().evidence().causes())
          .extracting(Gap::cause)
          .contains(Gap.Cause.STILL_RECOVERING);
    }
  }

  @Test
  void changing_items_do_not_hide_one_that_is_stuck() {
    var orders =
        orders(this::mail)
            .eventually("unsent", () -> kills == 0 ? List.of() : List.of("poison", testbed.now()));
    assertEnd(trial(orders, 2, 0).run(), 1, "invariant-not-restored in unsent");
  }

  /** Runs a trial as a session in which the user accepts duplicates. */
  private static Verdict accepting(Trial trial) throws ReflectiveOperationException {
    var read = Trial.class.getDeclaredMethod("settings");
    read.setAccessible(true);
    Object plain = read.invoke(trial);
    var values = new ArrayList<Object>();
    for (var part : TrialSettings.class.getRecordComponents()) {
      values.add(
          part.getName().equals("accepted")
              ? Set.of(Symptom.parse("repeated-effect"))
              : part.getAccessor().invoke(plain));
    }
    var settings =
        (TrialSettings) TrialSettings.class.getConstructors()[0].newInstance(values.toArray());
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
  void the_first_witness_is_of_the_latest_step() {
    atKill(3, rows::clear);
    Run run = trial(orders(this::mail), 4, 10).run();
    assertThat(run.verdict().anomalies().get(0).witness().get(0).index())
        .isGreaterThan(PassedCheck.in(run.history()).get(2).ended());
  }

  @Test
  void a_check_waits_for_the_invariant_that_a_late_probe_has_disturbed() {
    var stale = new ArrayList<Long>();
    var orders =
        orders(
            () -> kills == 0 || seconds() > 9,
            (node, id) -> {
              mail(node, id);
              stale.add(id);
              testbed.after(ofSeconds(4L * kills).toNanos(), () -> stale.remove(id));
            });
    trial(orders.eventually("cache", () -> stale), 2, 10).run().assertValid();
  }
}
