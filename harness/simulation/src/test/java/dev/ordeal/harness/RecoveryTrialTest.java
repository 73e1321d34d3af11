package dev.ordeal.harness;

import static dev.ordeal.checkers.Phase.DURING;
import static dev.ordeal.checkers.Phase.during;
import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Recovery;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.harness.trials.OddBackend;
import dev.ordeal.harness.trials.Outage;
import dev.ordeal.harness.trials.StallingNode;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the recovery metrics and assertions of a run, using nodes that stall for a known time after
 * a fault is healed.
 */
@Tag("ci")
class RecoveryTrialTest {
  private static final Duration STALL = ofSeconds(2);

  @TempDir private Path store;

  /**
   * Runs a trial in which all three nodes are killed at 4 s, restarted at 5 s, and then reject
   * requests for {@code stall}. The outage then repeats.
   */
  private Run stalled(Duration stall) {
    return trial(reads(RpcClient.connector(ofMillis(50))))
        .on(SimulatedBackend.of(3, StallingNode.stalling(stall)))
        .faults(
            new Outage(
                ofSeconds(4),
                ofSeconds(1),
                cluster -> cluster.nodes().forEach(processes(cluster)::kill),
                cluster -> cluster.nodes().forEach(processes(cluster)::start)))
        .time(ofSeconds(13))
        .run();
  }

  private static Processes processes(Cluster cluster) {
    return cluster.capability(Processes.class).orElseThrow();
  }

  private static Workload reads(Client.Connector connector) {
    return new Workload(
        "reads",
        connector,
        invoke("read").repeat().stagger(ofMillis(5)),
        eachProcess(invoke("read").repeat().stagger(ofMillis(50)).untilOk()),
        "none",
        history -> Verdict.valid());
  }

  private Trial trial(Workload workload) {
    return Trial.named("stall")
        .faults(NoFaults.PLAN)
        .workload(workload)
        .concurrency(5)
        .seed(7)
        .store(RunStore.at(store))
        .quiet();
  }

  @Test
  void a_known_stall_of_2_s_is_measured_within_1_percent_in_virtual_time() {
    var run = stalled(STALL).assertValid();
    var first = run.recovery().faults().get(0);
    assertThat(seconds(first.firstOk().orElseThrow().after())).isCloseTo(2, within(0.02));
    assertThat(seconds(first.throughput().orElseThrow().after())).isCloseTo(2, within(0.02));
    assertThat(seconds(run.recovery().longest().orElseThrow().length())).isCloseTo(3, within(0.03));
  }

  @Test
  void recovery_metrics_are_stored_and_shown_in_the_verdict() {
    var run = stalled(STALL).assertValid();
    var stored = StoredRun.open(run.directory()).conclusion().orElseThrow();
    assertThat(stored.verdict().flatMap(Recovery::in)).contains(run.recovery());
    assertThat(run.details())
        .containsPattern("recovery:    worst time from heal to first success: down (1\\.99|2\\.00)")
        .contains("with faults: 0.0 % of operations succeeded (baseline ");
  }

  @Test
  void a_claim_that_holds_returns_the_run() {
    var run = stalled(STALL);
    assertThat(run.recoversWithin(ofMillis(2_020)).unavailableAtMost(ofMillis(3_050)))
        .isSameAs(run);
    assertThat(run.regainsThroughputWithin(ofMillis(2_050)).toleratesAtLeast(0)).isSameAs(run);
    assertThat(run.isAsserted()).isTrue();
  }

  static Stream<Consumer<Run>> claims() {
    return Stream.of(
        run -> run.recoversWithin(ofSeconds(3)),
        run -> run.regainsThroughputWithin(ofSeconds(3)),
        run -> run.unavailableAtMost(ofSeconds(3)),
        run -> run.toleratesAtLeast(0.1),
        run -> run.staysAvailable());
  }

  private Run judgedBy(Checker checker) {
    var reads = reads(RpcClient.connector(ofMillis(50)));
    return trial(
            new Workload(
                "reads",
                reads.connector(),
                reads.generator(),
                reads.finalGenerator(),
                "none",
                checker))
        .on(SimulatedBackend.of(3, StallingNode.stalling(ofMillis(1))))
        .faults(
            new Outage(
                ofSeconds(2),
                ofSeconds(1),
                cluster -> processes(cluster).kill(cluster.nodes().get(0)),
                cluster -> processes(cluster).start(cluster.nodes().get(0))))
        .time(ofMillis(4_900))
        .run();
  }

  @ParameterizedTest
  @MethodSource("claims")
  void a_claim_that_holds_does_not_excuse_the_verdict(Consumer<Run> claim) {
    claim.accept(judgedBy(history -> Verdict.valid()));
    var invalid =
        judgedBy(history -> Verdict.of(List.of(Anomaly.of("mine", "wrong", history.get(0)))));
    assertThatThrownBy(() -> claim.accept(invalid)).isInstanceOf(ViolationError.class);
    claim.accept(invalid.assertAnomaly("mine"));
    var unknown = judgedBy(history -> Verdict.unknown("out of steps"));
    assertThatThrownBy(() -> claim.accept(unknown)).isInstanceOf(InconclusiveError.class);
  }

  @Test
  void a_rate_that_is_not_a_number_is_rejected() {
    assertThatThrownBy(() -> stalled(STALL).toleratesAtLeast(Double.NaN))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void a_recovery_that_takes_too_long_is_explained_by_its_fault_its_healing_and_its_first_ok() {
    assertThatThrownBy(() -> stalled(STALL).assertValid().recoversWithin(ofSeconds(1)))
        .isInstanceOf(RecoveryError.class)
        .hasMessageStartingWith("down (injected at 4.000s, healed at 5.000s):\n")
        .hasMessageContaining("no operation succeeded within 1.000 s; the first success came 1.99")
        .hasMessageContaining(" s after the heal:\n    7.00")
        .hasMessageContaining("p0 ok read")
        .hasMessageContaining("stall is VALID");
    assertThatThrownBy(() -> stalled(STALL).regainsThroughputWithin(ofSeconds(1)))
        .isInstanceOf(RecoveryError.class)
        .hasMessageContaining(" ok/s within 1.000 s; it returned 1.99");
  }

  @Test
  void an_unavailability_that_is_too_long_is_explained_by_its_span_and_its_faults() {
    assertThatThrownBy(() -> stalled(STALL).unavailableAtMost(ofSeconds(2)))
        .isInstanceOf(RecoveryError.class)
        .hasMessageStartingWith("for 3.0")
        .hasMessageContaining("clients sent requests but none succeeded; expected at most 2.000 s")
        .hasMessageContaining(
            "faults active in that period: down (injected at 4.000s, healed at 5.000s)");
  }

  @Test
  void a_fault_tolerance_that_is_too_low_is_explained_by_its_shares() {
    assertThatThrownBy(() -> stalled(STALL).toleratesAtLeast(0.9))
        .isInstanceOf(RecoveryError.class)
        .hasMessageStartingWith("the fault tolerance rate is 0.000 (with faults 0.0 % ok (0 of ")
        .hasMessageContaining("expected at least 0.9; the worst fault was down: 0.0 % ok");
  }

  @Test
  void a_system_may_stop_under_a_fault_but_not_if_it_is_claimed_to_stay_available() {
    var run = stalled(ofMillis(1)).assertValid();
    assertThat(run.details().lines().limit(3))
        .anyMatch(line -> line.contains("No operation succeeded during 2 of 2 down faults"));
    assertThatThrownBy(run::staysAvailable)
        .isInstanceOf(RecoveryError.class)
        .hasMessageStartingWith("down (injected at 4.000s, healed at 5.000s):\n")
        .hasMessageContaining("  no operation succeeded while it was active; attempts: ")
        .hasMessageContaining("stall is VALID");
    assertThatThrownBy(() -> run.staysAvailable("read")).isInstanceOf(RecoveryError.class);
    assertThatThrownBy(() -> run.staysAvailable("write"))
        .isInstanceOf(InconclusiveError.class)
        .hasMessageContaining("clients invoked no write while a fault was active");
  }

  @Test
  void a_system_that_goes_on_without_one_node_stays_available() {
    var run =
        trial(reads(RpcClient.connector(ofMillis(50))))
            .on(SimulatedBackend.of(3, StallingNode.stalling(STALL)))
            .faults(
                new Outage(
                    ofSeconds(1),
                    ofSeconds(1),
                    cluster -> processes(cluster).kill(cluster.nodes().get(0)),
                    cluster -> processes(cluster).start(cluster.nodes().get(0))))
            .time(ofSeconds(3))
            .run();
    assertThat(run.assertValid().staysAvailable().staysAvailable("read")).isSameAs(run);
  }

  @Test
  void a_claim_that_cannot_be_measured_is_inconclusive() {
    var faultFree =
        trial(reads(node -> op -> op.ok()))
            .on(SimulatedBackend.of(3, StallingNode.stalling(STALL)));
    var run = faultFree.time(ofSeconds(1)).run().assertValid();
    assertThatThrownBy(() -> run.recoversWithin(STALL))
        .isInstanceOf(InconclusiveError.class)
        .hasMessageStartingWith("recovery cannot be checked: no fault was injected and healed");
    assertThatThrownBy(() -> run.toleratesAtLeast(0.5))
        .isInstanceOf(InconclusiveError.class)
        .hasMessageContaining("with faults: no requests; baseline: 100.0 % ok");
    assertThatThrownBy(() -> run.regainsThroughputWithin(STALL))
        .isInstanceOf(InconclusiveError.class)
        .hasMessageContaining("no fault was healed before the final heal");
  }

  @Test
  void a_workload_that_expects_success_during_faults_is_inconclusive_if_there_is_none() {
    var available = reads(RpcClient.connector(ofMillis(50)));
    var run = stalled(ofMillis(1));
    assertThat(run.outcome()).as("by default it may be unavailable").isEqualTo(Outcome.VALID);
    var trial = run.trial();
    var more = trial.workload(available.expects("read", DURING)).run();
    assertThat(more.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(more.details())
        .contains("missing:     No read operation succeeded during a fault (")
        .contains("hint:        if the system may be unavailable during that fault by design");
    assertThat(StoredRun.open(more.directory()).info().expected())
        .isEqualTo(available.expects("read", DURING).expected());
    var down = trial.workload(available.expects("read", during("down"))).run();
    assertThatThrownBy(down::assertValid)
        .isInstanceOf(InconclusiveError.class)
        .hasMessageContaining("No read operation succeeded during down (");
    var exempt = available.expects("read", DURING).expectsNothingOf("read");
    assertThat(trial.workload(exempt).run().outcome()).isEqualTo(Outcome.VALID);
  }

  /** A busy machine delays every step, so the expected value is taken from the history. */
  @Test
  void a_stall_on_real_threads_is_measured_as_its_clients_saw_it() {
    var service = new Service();
    var backend =
        OddBackend.without(VirtualTime.class, SimulatedBackend.of(3, StallingNode.stalling(STALL)));
    var run =
        trial(reads(node -> op -> service.serves() ? op.ok() : op.fail("stalled")))
            .on(backend)
            .faults(
                new Outage(
                    ofMillis(2_500), ofMillis(300), any -> service.stop(), any -> service.start()))
            .time(ofMillis(5_250))
            .run()
            .assertValid();
    var history = run.history();
    long healed = firstAfter(0, history, op -> op.f().equals("up") && op.type() == Type.INFO);
    long requestedAt = firstAfter(healed, history, op -> op.type() == Type.INVOKE);
    long served = firstAfter(healed, history, op -> op.type() == Type.OK);
    var after = run.recovery().faults().get(0).firstOk().orElseThrow().after();
    assertThat(after.toNanos())
        .as("since it was healed, or asked if nobody waited then")
        .isBetween(served - requestedAt, served - healed);
    run.recoversWithin(ofSeconds(60));
  }

  private static long firstAfter(long time, History history, Predicate<Op> predicate) {
    return history.stream()
        .filter(op -> op.time() > time && predicate.test(op))
        .findFirst()
        .orElseThrow()
        .time();
  }

  /** A service that stays unavailable for {@code STALL} after each restart. */
  private static final class Service {
    private static final long UP = Long.MIN_VALUE;
    private static final long DOWN = Long.MAX_VALUE;

    private final AtomicLong servesFrom = new AtomicLong(UP);

    boolean serves() {
      long from = servesFrom.get();
      return from == UP || (from != DOWN && System.nanoTime() - from >= 0);
    }

    void stop() {
      servesFrom.set(DOWN);
    }

    void start() {
      servesFrom.compareAndSet(DOWN, System.nanoTime() + STALL.toNanos());
    }
  }

  private static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }
}
