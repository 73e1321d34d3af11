package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.interpreter.Interpreter;
import dev.ordeal.harness.internal.interpreter.Setup;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Counters;
import dev.ordeal.workloads.FinalPolls;
import dev.ordeal.workloads.Jobs;
import dev.ordeal.workloads.Logs;
import dev.ordeal.workloads.Registers;
import dev.ordeal.workloads.Sets;
import dev.ordeal.workloads.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests when the final phase of a trial ends, and which verdict results if a system recovers
 * shortly before or after the recovery time is over.
 */
@Tag("ci")
class FinalPhaseTest {
  @TempDir private Path store;

  private final Testbed testbed = new Testbed(new SplittableRandom(1), 3, Set.of());
  private final List<Long> elements = new ArrayList<>();

  private Trial trial(Workload workload) {
    return Trial.named("final")
        .faults(NoFaults.PLAN)
        .on(testbed.cluster)
        .workload(workload)
        .time(Testbed.TIME)
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet();
  }

  private Workload set(Supplier<List<Long>> reading) {
    return Sets.durable(node -> Clients.set(elements::add, reading::get));
  }

  private boolean isBefore(Duration afterHeal) {
    return testbed.now() < Testbed.TIME.plus(afterHeal).toNanos();
  }

  private static Duration finalPhase(Run run) {
    History history = run.history();
    long heal = history.last(Op.Type.INFO, "heal").orElseThrow().time();
    return Duration.ofNanos(history.time(history.size() - 1) - heal);
  }

  @Test
  void a_complete_state_ends_it_after_the_stability_period() {
    var run = trial(set(() -> elements)).recovery(Duration.ofHours(1)).run().assertValid();

    assertThat(finalPhase(run)).isBetween(ofSeconds(2), ofSeconds(4));
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 5_000, 25_000, 29_800})
  void a_state_may_be_incomplete_until_the_recovery_time_is_over(int millis) {
    var late = set(() -> isBefore(ofMillis(millis)) ? List.of() : elements);

    var run = trial(late).recovery(ofSeconds(30)).run().assertValid();

    assertThat(finalPhase(run)).isLessThan(ofMillis(millis).plusSeconds(4));
  }

  @Test
  void a_state_that_is_incomplete_for_longer_is_lost_with_an_exact_count() {
    var late = set(() -> isBefore(ofSeconds(6)) ? List.of() : elements);

    var run = trial(late).recovery(ofSeconds(5)).run().assertAnomaly("lost-element");

    // Each node also accepts one write after the last read.
    assertThat(run.text()).contains((elements.size() - testbed.nodes().size()) + " x lost-element");
  }

  @Test
  void a_client_reports_with_null_that_its_collection_is_gone() {
    Callable<@Nullable List<Long>> gone = () -> isBefore(Duration.ZERO) ? elements : null;
    var log = Logs.durable(node -> Clients.log(elements::add, gone));
    var run = trial(log).recovery(ofSeconds(5)).run().assertAnomaly("lost-append");
    assertThat(run.verdict().anomalies().get(0).because())
        .startsWith("the whole log is gone")
        .endsWith("found no log");
  }

  @Test
  void an_empty_set_is_not_reported_as_gone() {
    var empty = set(() -> isBefore(Duration.ZERO) ? elements : List.of());
    var run = trial(empty).recovery(ofSeconds(5)).run().assertAnomaly("lost-element");
    assertThat(run.text()).doesNotContain("is gone");
  }

  @Test
  void a_set_need_not_exist_before_its_first_element() {
    var lazy =
        Sets.linearizable(
            node -> Clients.set(elements::add, () -> elements.isEmpty() ? null : elements));
    trial(lazy).run().assertValid();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 10})
  void a_stale_replica_behind_a_load_balancer_is_found(int clients) {
    var balanced = set(() -> testbed.chance(0.5) ? List.of() : elements);

    var run = trial(balanced).concurrency(clients).run();

    run.assertAnomaly(Set.of("lost-element", "divergent-replicas"));
  }

  @Test
  void many_keys_that_catch_up_at_once_end_it_soon() {
    var values = new HashMap<Long, Long>();
    var late =
        Stores.of(node ->
            Clients.store(key -> isBefore(ofSeconds(5)) ? null : values.get(key), values::put));

    var run = trial(late.durable()).recovery(ofSeconds(60)).run().assertValid();

    assertThat(finalPhase(run)).isLessThan(ofSeconds(12));
  }

  @Test
  void a_stale_read_that_was_never_repeated_decides_nothing() {
    var busy =
        Sets.durable(node ->
            op -> {
              boolean lags =
                  node.name().equals("n2") && op.f().equals("read") && !isBefore(Duration.ZERO);
              if (!lags) {
                return Clients.set(elements).invoke(op);
              }
              return isBefore(ofSeconds(1)) ? op.ok(List.of()) : op.fail("busy");
            });

    assertThat(trial(busy).run().text()).contains("INCONCLUSIVE", "incomplete read was");
  }

  @Test
  void a_key_that_one_node_cannot_read_is_inconclusive() {
    var values = new HashMap<Long, Long>();
    var corrupt =
        Stores.of(node ->
            Clients.store(
                key -> {
                  if (key == 0 && node.name().equals("n2")) {
                    throw new IllegalStateException("checksum mismatch");
                  }
                  return values.get(key);
                },
                values::put));

    var run = trial(corrupt.durable()).run();

    assertThat(run.text()).contains("INCONCLUSIVE");
    assertThat(run.verdict().evidence().gaps())
        .singleElement()
        .asString()
        .contains("On n2", "read [0 nil]");
  }

  @Test
  void a_node_without_a_client_is_named() {
    var outage = new Outage(testbed, List.of("n3"), ofSeconds(1), ofMillis(100));
    assertThat(trial(set(() -> elements)).faults(outage).concurrency(2).run().text())
        .contains("is INCONCLUSIVE", "No client used n3");
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 1_000})
  void writes_must_work_again_within_the_recovery_time(int seconds) {
    Clients.Accepting adding =
        element -> {
          if (testbed.now() > Testbed.TIME.toNanos() / 2 && isBefore(ofSeconds(seconds))) {
            throw new IllegalStateException("read-only");
          }
          elements.add(element);
        };

    var run = trial(Sets.durable(node -> Clients.set(adding, () -> elements))).run();

    assertThat(run.text()).contains(seconds < 20 ? "is VALID" : "is INCONCLUSIVE");
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 1_000})
  void a_node_that_accepted_writes_beside_others_must_stop_rejecting_them(int seconds) {
    var readOnly =
        Sets.durable(node ->
            op -> {
              boolean rejects =
                  node.name().equals("n2")
                      && op.f().equals("add")
                      && testbed.now() > Testbed.TIME.toNanos() / 2
                      && isBefore(ofSeconds(seconds));
              return rejects ? op.fail("read-only") : Clients.set(elements).invoke(op);
            });

    assertThat(trial(readOnly).run().text())
        .contains(seconds < 20 ? "is VALID" : "is INCONCLUSIVE");
  }

  @ParameterizedTest
  @CsvSource({"0, 1000, is VALID", "1, 8, is VALID", "1, 1000, is INCONCLUSIVE"})
  void only_a_standby_may_keep_rejecting_transactions_that_write(
      int fromSecond, int secondsAfterHeal, String verdict) {
    var lists = new HashMap<Object, List<Object>>();
    var conflicts = new SplittableRandom(1);
    Client.Connector connector =
        node ->
            op -> {
              boolean isReadOnly =
                  node.name().equals("n2")
                      && testbed.now() >= ofSeconds(fromSecond).toNanos()
                      && isBefore(ofSeconds(secondsAfterHeal));
              boolean rejects = isReadOnly || isBefore(Duration.ZERO) && conflicts.nextInt(10) == 0;
              var steps = ((List<?>) op.value()).stream().map(step -> (List<?>) step).toList();
              return rejects && steps.stream().anyMatch(step -> step.get(0).equals("append"))
                  ? op.fail("aborted")
                  : op.ok(steps.stream().map(step -> apply(step, lists)).toList());
            };

    assertThat(trial(Appends.of(connector).strictlySerializable()).run().text()).contains(verdict);
  }

  static List<?> apply(List<?> step, Map<Object, List<Object>> lists) {
    var list = lists.computeIfAbsent(step.get(1), any -> new ArrayList<>());
    if (step.get(0).equals("r")) {
      return List.of("r", step.get(1), List.copyOf(list));
    }
    list.add(step.get(2));
    return step;
  }

  @Test
  void fewer_clients_than_nodes_wait_for_a_replica_that_lags() {
    var lagging =
        Sets.durable(node ->
            Clients.set(
                elements::add,
                () -> node.name().equals("n1") && isBefore(ofSeconds(7)) ? List.of() : elements));

    trial(lagging).concurrency(2).run().assertValid();
  }

  @Test
  void a_queue_that_is_still_being_drained_has_lost_nothing() {
    var jobs = new ArrayDeque<Long>();
    var slow =
        Jobs.once(node ->
            Clients.jobs(jobs::add, () -> testbed.chance(0.05) ? jobs.poll() : null, job -> {}));

    var run = trial(slow).recovery(ofSeconds(1)).run();

    assertThat(jobs).isNotEmpty();
    assertThat(run.verdict().anomalies()).as(run.text()).isEmpty();
    assertThat(run.text()).contains("INCONCLUSIVE", "Trial.recovery");
  }

  @Test
  void a_single_final_read_may_take_the_whole_recovery_time() {
    Client set = Clients.set(elements);
    AsyncClient slow =
        op -> {
          var done = new CompletableFuture<Op>();
          testbed.after(
              isBefore(Duration.ZERO) ? 1 : ofSeconds(15).toNanos(),
              () -> done.complete(invoke(set, op)));
          return done;
        };
    var sets = Sets.durable(node -> slow);
    var once =
        new Workload(
            "set",
            sets.connector(),
            sets.generator(),
            Generators.invoke("read"),
            sets.checkerName(),
            sets.checker());

    trial(once).run().assertValid();
  }

  @Test
  void a_custom_workload_polls_until_its_own_condition_holds() {
    var sets = set(() -> isBefore(ofSeconds(9)) ? List.of() : elements);
    var polls =
        FinalPolls.until(
            Op.invoke("read"),
            (history, all) -> ((List<?>) all).size() == history.oks("add").count());
    var own =
        new Workload(
            "set", sets.connector(), sets.generator(), polls, sets.checkerName(), sets.checker());

    assertThat(finalPhase(trial(own).run().assertValid())).isBetween(ofSeconds(11), ofSeconds(13));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 7})
  void a_custom_workload_derives_its_reads_from_the_history(int keys) {
    var polls =
        FinalPolls.from(history ->
            history
                .oks("write")
                .filter(write -> keys > 0)
                .map(write -> Op.invoke("read", (Long) write.value() % keys)));
    var writes = Generators.forEach(i -> Op.invoke("write", i)).rate(20);
    var own = new Workload("own", node -> Op::ok, writes, polls, "own", any -> Verdict.valid());

    History history = trial(own).run().history();

    assertThat(history.oks("read").map(Op::value).distinct())
        .containsExactlyInAnyOrderElementsOf(LongStream.range(0, keys).boxed().toList());
  }

  static Op invoke(Client client, Op op) {
    try {
      return client.invoke(op);
    } catch (Exception failure) {
      throw new AssertionError(failure);
    }
  }

  @Test
  void a_final_generator_also_runs_outside_a_trial() throws InterruptedException {
    var values = new HashMap<Long, Long>();
    var workload = Stores.of(node -> Clients.store(values)).durable();
    var history = History.builder();
    var setup = Setup.of(workload.connector(), testbed.cluster.nodes(), 4, 1, history::add);

    try (var interpreter = Interpreter.inVirtualTime(setup, testbed.cluster)) {
      interpreter.run(workload.generator().timeLimit(Testbed.TIME));
      interpreter.run(workload.finalGenerator());
    }

    assertThat(workload.checker().check(history.build()).validity()).isEqualTo(Validity.VALID);
  }

  @ParameterizedTest
  @ValueSource(strings = {"appends", "registers", "counters"})
  void time_without_load_adds_no_final_reads(String name) {
    Client.Connector echo = node -> Op::ok;
    Workload workload =
        switch (name) {
          case "appends" -> Appends.of(echo).strictlySerializable();
          case "registers" -> Registers.of(echo).strictlySerializable();
          default -> Counters.of(echo).named().exact();
        };

    assertThat(finalReads(workload, ofSeconds(600)))
        .isPositive()
        .isEqualTo(finalReads(workload, ofSeconds(60)));
  }

  private long finalReads(Workload usual, Duration idle) {
    var load =
        Generators.sequence(usual.generator().timeLimit(Testbed.TIME), Generators.sleep(idle));
    History history =
        Trial.named("idle")
            .faults(NoFaults.PLAN)
            .on(new VirtualCluster(1))
            .workload(
                new Workload(
                    usual.name(),
                    usual.connector(),
                    load,
                    usual.finalGenerator(),
                    "none",
                    any -> Verdict.valid()))
            .time(idle)
            .seed(1)
            .store(RunStore.at(store).withoutReports())
            .quiet()
            .run()
            .history();
    return history
        .clientOps()
        .filter(op -> op.time() >= idle.toNanos())
        .map(Op::value)
        .distinct()
        .count();
  }
}
