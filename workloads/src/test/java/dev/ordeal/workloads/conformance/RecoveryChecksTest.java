package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the checks between the steps of a plan, in virtual time. */
@Tag("ci")
class RecoveryChecksTest {
  private static final int STEPS = 6;

  @TempDir private Path store;
  private final Testbed testbed = new Testbed(new SplittableRandom(1), 2, Set.of());
  private final List<Long> rows = new ArrayList<>();
  private int kills;

  RecoveryChecksTest() {
    testbed.onKill(any -> kills++);
  }

  private Trial trial(Workload workload, boolean isIdle) {
    var outage = new Outage(testbed, List.of("n2"), ofSeconds(1), ofMillis(500));
    return Trial.named("steps")
        .on(testbed.cluster)
        .workload(workload)
        .faults(new OutageSteps(outage, STEPS, isIdle))
        .time(ofMinutes(10))
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet();
  }

  private Run run(Workload workload) {
    return trial(workload, false).recovery(ofSeconds(20)).run();
  }

  private Actions orders(BiPredicate<String, Long> accept) {
    Client.Connector connector =
        node ->
            op ->
                accept.test(node.name(), (Long) op.value())
                    ? op.ok()
                    : op.info(FailureCause.ERROR, "internal error");
    return Actions.of("order", connector).eventually(Effect.exactlyOnce("rows", () -> rows));
  }

  /** Returns a workload whose final phase cannot be repeated. */
  private static Workload pings(Predicate<String> works, Checker checker) {
    return new Workload(
        "pings",
        node -> op -> works.test(node.name()) ? op.ok() : op.info(FailureCause.ERROR, "down"),
        Generators.invoke("ping").repeat().stagger(ofMillis(20)),
        // The successor of a process pings again, so a node that is down would get a busy loop.
        Generators.eachProcess(
            Generators.sequence(Generators.sleep(ofMillis(20)), Generators.invoke("ping"))),
        "none",
        checker);
  }

  static List<Entry> entries() {
    return Entries.all().stream().filter(entry -> entry.factory().startsWith("Actions.")).toList();
  }

  @ParameterizedTest
  @MethodSource("entries")
  @Tag("benchmark")
  void the_checks_do_not_disturb_a_correct_service(Entry entry) {
    Entry stepped =
        entry.adjusting((of, trial) ->
            entry
                .trial()
                .apply(of, trial)
                .faults(new OutageSteps(of.outage(), 3, false))
                .time(ofMinutes(10)));
    new Conformance(stepped, store).checkCorrect(LongStream.rangeClosed(1, Long.getLong("n", 2)));
  }

  @Test
  void a_later_restart_cannot_hide_a_dead_consumer() {
    Run run = run(orders((node, id) -> kills == 2 || rows.add(id)).workload());
    run.assertAnomaly("stalled-effect");
    assertThat(kills).isEqualTo(2);
    assertThat(testbed.now()).isLessThan(ofSeconds(26).toNanos());
  }

  @Test
  void a_loss_ends_the_trial_after_one_recovery_time() {
    Run run =
        run(orders((node, id) -> (kills == 3 && !testbed.isUp("n2")) || rows.add(id)).workload());
    run.assertAnomaly("lost-effect");
    assertThat(kills).isEqualTo(3);
    assertThat(testbed.now()).isLessThan(ofSeconds(29).toNanos());
  }

  @Test
  void a_later_restart_cannot_hide_one_broken_replica() {
    run(orders((node, id) -> (kills != 2 || node.equals("n1")) && rows.add(id)).workload())
        .assertAnomaly("no-progress");
    assertThat(kills).isEqualTo(2);
  }

  @Test
  void a_sampled_violation_ends_the_trial_without_a_wait() {
    var orders =
        orders((node, id) -> rows.add(id))
            .always("stock", () -> kills == 1 && !testbed.isUp("n2") ? List.of("sku") : List.of());
    run(orders.workload()).assertAnomaly("invariant-violation");
    assertThat(testbed.now()).isLessThan(ofSeconds(4).toNanos());
  }

  @Test
  void a_standby_delays_no_check() {
    Run run = run(orders((node, id) -> node.equals("n1") && rows.add(id)).workload());
    assertThat(run.verdict().anomalies()).isEmpty();
    assertThat(kills).isEqualTo(STEPS);
    assertThat(testbed.now()).isLessThan(ofSeconds(40).toNanos());
  }

  @Test
  void each_check_waits_for_a_slow_consumer() {
    var outbox = new ArrayDeque<Long>();
    var backlogs = new ArrayList<Long>();
    testbed.onKill(any -> backlogs.add((long) outbox.size()));
    relay(outbox, rows);
    trial(orders((node, id) -> outbox.add(id)).workload(), false).run().assertValid();
    assertThat(backlogs).hasSize(STEPS).allMatch(size -> size < 100);
  }

  /** A sample can contain the row of the last order before that order is acknowledged. */
  @Test
  void a_long_check_is_no_stall() {
    var outbox = new ArrayDeque<Long>();
    var shipped = new ArrayList<Long>();
    relay(outbox, shipped);
    AsyncClient slowResponses =
        op -> {
          rows.add((Long) op.value());
          outbox.add((Long) op.value());
          var response = new CompletableFuture<Op>();
          testbed.after(ofSeconds(2).toNanos(), () -> response.complete(op.ok()));
          return response;
        };
    Actions orders =
        Actions.of("order", node -> slowResponses)
            .eventually(Effect.exactlyOnce("rows", () -> rows))
            .eventually(Effect.exactlyOnce("shipped", () -> shipped));
    trial(orders.workload(), false).run().assertValid();
  }

  private void relay(ArrayDeque<Long> outbox, List<Long> target) {
    testbed.after(
        ofSeconds(30).toNanos(),
        () -> {
          target.addAll(outbox);
          outbox.clear();
          relay(outbox, target);
        });
  }

  @Test
  void the_load_waits_for_the_first_fault_of_an_idle_step() {
    Run run = trial(orders((node, id) -> rows.add(id)).workload(), true).run();
    run.assertValid();
    var invoked = run.history().stream().filter(op -> op.type() == Op.Type.INVOKE).map(Op::f);
    String all = String.join(" ", invoked.toList());
    assertThat(all.split(OutageSteps.UNRELATED + " kill ", -1)).hasSize(STEPS + 1);
  }

  @Test
  void any_workload_ends_when_a_node_stops_serving() {
    Run run = run(pings(node -> kills != 2 || node.equals("n1"), any -> Verdict.valid()));
    assertThat(kills).isEqualTo(2);
    assertThat(run.verdict().evidence().causes())
        .extracting(Gap::cause)
        .contains(Gap.Cause.NODE_NOT_RECOVERED);
  }

  @Test
  void any_workload_ends_soon_after_a_violation() {
    Checker secondKill =
        history ->
            Verdict.of(
                history.stream()
                    .filter(op -> op.f().equals("kill") && op.type() == Op.Type.INVOKE)
                    .skip(1)
                    .map(op -> new Anomaly("second-kill", "it came", List.of(op)))
                    .toList());
    run(pings(any -> true, secondKill)).assertAnomaly("second-kill");
    assertThat(kills).isEqualTo(2);
  }

  @Test
  void a_checker_that_needs_the_final_phase_does_not_end_the_trial() {
    Checker needsAll =
        history ->
            history.stream().filter(op -> op.f().equals("kill")).count() == 2 * STEPS
                ? Verdict.valid()
                : Verdict.of(List.of(new Anomaly("lost", "it is", List.of(history.get(0)))));
    run(pings(any -> true, needsAll)).assertValid();
  }
}
