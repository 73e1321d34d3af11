package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Gap;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Effect;
import dev.ordeal.workloads.Observer;
import dev.ordeal.workloads.Sets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the final phase with the default recovery time, which adapts to the system. */
@Tag("ci")
class StuckOrSlowTest {
  @TempDir private Path store;
  private final Testbed testbed = new Testbed(new SplittableRandom(1), 2, Set.of());
  private final ArrayDeque<Long> outbox = new ArrayDeque<>();
  private final List<Long> rows = new ArrayList<>();

  private Trial trial(Workload workload) {
    return Trial.named("slow")
        .faults(NoFaults.PLAN)
        .on(testbed.cluster)
        .workload(workload)
        .time(ofSeconds(4))
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet();
  }

  private Actions orders(LongConsumer accept) {
    return Actions.of(
            "order",
            node ->
                op -> {
                  accept.accept((Long) op.value());
                  return op.ok();
                })
        .eventually(Effect.exactlyOnce("rows", () -> rows));
  }

  /** Moves a batch from the outbox to the rows periodically. */
  private void relay(int batch, int firstSecond, int period) {
    testbed.after(
        ofSeconds(firstSecond).toNanos(),
        () -> {
          for (int i = 0; i < batch && !outbox.isEmpty(); i++) {
            rows.add(outbox.remove());
          }
          relay(batch, period, period);
        });
  }

  private double seconds() {
    return testbed.now() / 1e9;
  }

  private static void assertFinding(Run run, String code) {
    assertThat(run.text()).contains("is INCONCLUSIVE");
    assertThat(run.verdict().evidence().causes()).extracting(Gap::code).contains(code);
  }

  @Test
  void a_poller_that_works_off_its_backlog_is_awaited() {
    relay(20, 1, 5);
    trial(orders(outbox::add).workload()).run().assertValid();
  }

  @Test
  void the_deadline_of_the_user_is_kept_but_a_shrinking_backlog_is_no_stall() {
    relay(20, 1, 5);
    assertFinding(
        trial(orders(outbox::add).workload()).recovery(ofSeconds(20)).run(), "still-recovering");
    assertThat(seconds()).isLessThan(25);
  }

  @Test
  void a_poller_that_is_still_behind_at_the_cap_is_inconclusive() {
    relay(1, 1, 9);
    assertFinding(trial(orders(outbox::add).workload()).run(), "still-recovering");
    assertThat(seconds()).isBetween(304.0, 305.0);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 6, 50})
  void a_consumer_that_runs_once_a_minute_is_awaited(int firstSecond) {
    relay(150, firstSecond, 60);
    trial(orders(outbox::add).workload()).run().assertValid();
  }

  /** Runs a workload for 25 s, with a restart at 18 s. */
  private Run withRestart(Actions actions) {
    return trial(actions.workload())
        .time(ofSeconds(25))
        .faults(new Outage(testbed, List.of("n2"), ofSeconds(18), ofMillis(500)))
        .run();
  }

  @ParameterizedTest
  @CsvSource({"3, recovered-by-restart:rows", "12, ''"})
  void a_restart_must_not_hide_a_dead_consumer(int death, String expected) {
    Run run =
        withRestart(
            orders(id -> {
              outbox.add(id);
              while ((seconds() < death || seconds() > 18) && !outbox.isEmpty()) {
                rows.add(outbox.remove());
              }
            }));

    assertThat(run.verdict().evidence().causes().stream().map(Gap::code).collect(joining()))
        .isEqualTo(expected);
  }

  @Test
  void a_restart_must_not_hide_a_leak() {
    LongConsumer leaking =
        id -> {
          if (seconds() > 3 && seconds() < 18.2) {
            throw new UncheckedIOException(new IOException("the pool is exhausted"));
          }
          rows.add(id);
        };

    assertFinding(withRestart(orders(leaking)), "recovered-by-restart:order");
  }

  @Test
  void a_restart_during_the_usual_pause_of_a_consumer_hides_nothing() {
    relay(5000, 1, 20);
    withRestart(orders(outbox::add)).assertValid();
  }

  @Test
  void a_long_quiet_period_needs_no_deadline() {
    trial(orders(rows::add).quietPeriod(ofSeconds(40)).workload()).run().assertValid();
  }

  private Run withOutage(LongPredicate isDropped) {
    return withOutage(isDropped, UnaryOperator.identity());
  }

  private Run withOutage(LongPredicate isDropped, UnaryOperator<Actions> load) {
    var outage = new Outage(testbed, List.of("n2"), ofSeconds(2), ofMillis(500));
    return trial(load.apply(orders(id -> (isDropped.test(id) ? outbox : rows).add(id))).workload())
        .faults(outage)
        .run();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 12})
  void a_stall_of_one_partition_is_no_loss_and_outlasts_common_timeouts(int partitions) {
    Run run = withOutage(id -> seconds() > 2 && id % partitions == 0);

    assertThat(run.verdict().counts()).containsOnlyKeys("stalled-effect");
    assertThat(run.verdict().anomalies().get(0).because())
        .contains("The first of them ran during kill n2");
    assertThat(seconds()).isBetween(74.0, 75.0);
  }

  @Test
  void partitions_that_stall_one_after_the_other_are_no_loss() {
    assertThat(withOutage(id -> seconds() > 2 + id % 2).verdict().counts())
        .containsOnlyKeys("stalled-effect");
  }

  @Test
  void a_loss_during_a_fault_is_no_stall_and_outlasts_common_timeouts() {
    assertThat(withOutage(id -> seconds() > 2 && seconds() < 2.5).verdict().counts())
        .containsOnlyKeys("lost-effect");
    assertThat(seconds()).isBetween(74.0, 75.0);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 50})
  void a_loss_on_a_connection_that_a_fault_has_broken_is_no_stall(int rate) {
    var tracers = new AtomicInteger();
    Run run =
        withOutage(
            id ->
                seconds() > 7 ? tracers.incrementAndGet() == 24 : seconds() > 2 && seconds() < 2.5,
            orders -> orders.rate(rate));

    assertThat(tracers).hasValueGreaterThan(24);
    assertThat(run.verdict().counts()).containsOnlyKeys("lost-effect");
  }

  @Test
  void a_redelivery_after_a_minute_is_no_loss() {
    relay(500, 62, 60);

    withOutage(id -> seconds() > 2 && seconds() < 2.5).assertValid();
  }

  @Test
  void a_circuit_breaker_may_stay_open_for_a_minute() {
    var orders =
        orders(id -> {
          if (seconds() > 3 && seconds() < 63) {
            throw new IllegalStateException("circuit open");
          }
          rows.add(id);
        });

    trial(orders.workload()).run().assertValid();
  }

  @Test
  void a_duplicate_takes_no_extra_time() {
    trial(orders(id -> rows.addAll(List.of(id, id))).workload())
        .run()
        .assertAnomaly("repeated-effect");

    assertThat(seconds()).isLessThan(25);
  }

  @Test
  void a_steady_loss_is_no_stall() {
    assertThat(withOutage(id -> id % 10 == 0).verdict().counts()).containsOnlyKeys("lost-effect");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 10})
  void a_consumer_that_runs_at_most_once_before_the_final_heal_was_not_tested(int firstSecond) {
    relay(500, firstSecond, 10);

    assertFinding(withOutage(id -> true), "fault-too-weak:rows");
  }

  @Test
  void a_consumer_that_runs_before_and_after_a_fault_was_tested() {
    relay(500, 1, 2);

    withOutage(id -> true).assertValid();
  }

  /** A negative size selects the last rows. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 100, -1, -2, -50})
  void an_observer_of_an_optional_effect_must_show_more_than_one_page(int size) {
    var page =
        Effect.atMostOnce(
            "page",
            () ->
                rows.stream()
                    .skip(size < 0 ? Math.max(0, rows.size() + size) : 0)
                    .limit(Math.abs(size))
                    .toList());

    assertFinding(
        trial(orders(rows::add).eventually(page).workload()).run(), "observer-failed:page");
  }

  @Test
  void an_observer_of_an_optional_effect_must_not_consume_its_rows() {
    var seen = new HashSet<Long>();
    var news = Effect.atMostOnce("news", () -> rows.stream().filter(seen::add).toList());

    assertFinding(
        trial(orders(rows::add).eventually(news).workload()).run(), "observer-failed:news");
  }

  @Test
  void a_valid_verdict_states_how_long_it_waited_for_late_duplicates() {
    assertThat(trial(orders(rows::add).workload()).run().assertValid().text())
        .containsPattern("not tested: .* waited only 5.\\d+ s");
  }

  @Test
  void an_optional_effect_may_be_rare() {
    var rare = Effect.atMostOnce("rare", () -> rows.stream().filter(id -> id % 40 == 0).toList());
    trial(orders(rows::add).eventually(rare).workload()).run().assertValid();
  }

  private Observer failing(double from, double to, List<Long> result) {
    return node -> {
      if (seconds() > from && seconds() < to) {
        throw new IllegalStateException("too many connections");
      }
      return result;
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"effect", "always", "eventually", "always under load"})
  void an_observer_must_work_until_the_end(String rule) {
    Actions plain = orders(rows::add);
    Actions observed =
        switch (rule) {
          case "effect" -> plain.eventually(Effect.exactlyOnce("weak", failing(5, 999, rows)));
          case "always" -> plain.always("weak", failing(5, 999, List.of()));
          case "eventually" -> plain.eventually("weak", failing(5, 999, List.of()));
          default -> plain.always("weak", failing(0.6, 4, List.of()));
        };

    assertFinding(trial(observed.workload()).run(), "observer-failed:weak");
  }

  /** At the higher rate, the observer has more items than a result can hold. */
  @ParameterizedTest
  @ValueSource(ints = {50, 600})
  void an_eventual_invariant_that_improves_is_awaited(int rate) {
    relay(rate / 3, 1, 5);
    var orders = Actions.of("order", node -> op -> op.ok(outbox.add((Long) op.value())));
    trial(orders.rate(rate).eventually("unsent", () -> outbox).workload()).run().assertValid();
  }

  private Run lagging(int batch) {
    relay(batch, 1, 5);
    return trial(Sets.durable(node -> Clients.set(outbox::add, () -> rows))).concurrency(2).run();
  }

  @Test
  void a_replica_that_catches_up_is_awaited() {
    lagging(50).assertValid();
    assertThat(seconds()).isGreaterThan(30);
  }

  @Test
  void a_replica_that_still_catches_up_at_the_cap_has_lost_nothing() {
    assertFinding(lagging(1), "still-recovering");
  }

  private Trial readOnlyFrom(int second) {
    Client set = Clients.set(rows);
    Client readOnly =
        op -> op.f().equals("add") && seconds() >= second ? op.fail("read-only") : set.invoke(op);
    return trial(Sets.durable(node -> node.name().equals("n2") ? readOnly : set));
  }

  @Test
  void a_node_that_turns_read_only_after_the_load_has_not_recovered() {
    assertFinding(readOnlyFrom(5).run(), "node-not-recovered:n2");
  }

  @Test
  void a_standby_gets_no_final_write_while_the_primary_accepts_one() {
    Run run = readOnlyFrom(0).run().assertValid();

    assertThat(run.history().clientOps().filter(op -> op.time() > 5e9 && op.f().equals("add")))
        .isNotEmpty()
        .allMatch(op -> op.process() % 2 == 0);
  }

  @Test
  void a_declared_standby_may_turn_read_only() {
    readOnlyFrom(5).standbys("n2").run().assertValid();
  }

  @Test
  void a_node_that_is_not_among_the_declared_standbys_must_serve() {
    assertFinding(readOnlyFrom(0).standbys().run(), "node-not-recovered:n2");
  }
}
