package dev.ordeal.harness;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.history.FailureCause.NOT_SENT;
import static dev.ordeal.history.FailureCause.NO_RESPONSE;
import static dev.ordeal.history.FailureCause.REJECTED;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Recovery;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.trials.Outage;
import dev.ordeal.harness.trials.StallingNode;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Path;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the per-node liveness check. Most tests run a custom workload on two nodes, with one fault
 * from 4 s to 5 s and the final heal at 7 s.
 */
@Tag("ci")
class NodeLivenessTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Generator POLLING =
      eachProcess(invoke("read").repeat().stagger(ofMillis(200)).untilOk());

  @TempDir private Path store;

  private Run run(Generator last, BiFunction<String, Op, Op> service) {
    return run(2, last, service);
  }

  private Run run(int nodes, Generator last, BiFunction<String, Op, Op> service) {
    var workload =
        new Workload(
            "reads",
            node -> op -> service.apply(node.name(), op),
            invoke("read").repeat().stagger(ofMillis(20)),
            last,
            "linearizable-register",
            Checkers.named("linearizable-register").orElseThrow());
    return Trial.named("replicas")
        .on(SimulatedBackend.of(nodes, StallingNode.stalling(ofMillis(1))))
        .workload(workload)
        .faults(new Outage(ofSeconds(4), ofSeconds(1), any -> {}, any -> {}))
        .concurrency(2 * nodes)
        .time(ofSeconds(7))
        .recovery(ofSeconds(10))
        .seed(7)
        .store(RunStore.at(store))
        .quiet()
        .run();
  }

  /** Returns a service whose node n2 fails from the fault on, until this second. */
  private static BiFunction<String, Op, Op> failing(FailureCause cause, long until) {
    return (node, op) ->
        node.equals("n2") && op.time() >= 4 * SECOND && op.time() < until * SECOND
            ? op.fail(cause, "oops")
            : op.ok();
  }

  @ParameterizedTest
  @EnumSource(names = {"NOT_SENT", "NO_RESPONSE"})
  void a_node_that_never_responds_again_is_invalid(FailureCause cause) {
    Run run = run(POLLING, failing(cause, 99));
    assertThatThrownBy(() -> run.recoversWithin(ofSeconds(1))).isInstanceOf(ViolationError.class);
    assertThat(run.text())
        .contains("INVALID: no-progress", "n2 did not respond within the recovery time of 10.000s");
    assertThat(run.verdict().counts()).containsEntry("no-progress", Verdict.Count.exactly(1));
    assertThatThrownBy(() -> run.assertAnomaly("no-progress").recoversWithin(ofSeconds(1)))
        .isInstanceOf(RecoveryError.class)
        .hasMessageContaining("n2 did not recover within 1.000 s; it was still failing");
  }

  @Test
  void all_nodes_that_hang_after_they_served_are_invalid() {
    Run run =
        run(POLLING, (node, op) -> op.time() < 6 * SECOND ? op.ok() : op.fail(NO_RESPONSE, "oops"));
    assertThat(run.text()).contains("INVALID: 2 x no-progress");
  }

  @Test
  void a_slow_node_is_valid_and_is_named_by_the_claims_that_it_breaks() {
    Run run = run(POLLING, failing(NOT_SENT, 16)).assertValid();
    assertThat(run.details()).contains("worst node:  n2 recovered after 11.");
    assertThat(
            StoredRun.open(run.directory())
                .conclusion()
                .orElseThrow()
                .verdict()
                .flatMap(Recovery::in))
        .contains(run.recovery());
    run.recoversWithin(ofSeconds(12)).unavailableAtMost(ofSeconds(12));
    assertThatThrownBy(() -> run.recoversWithin(ofSeconds(10)))
        .isInstanceOf(RecoveryError.class)
        .hasMessageStartingWith(
            "down (injected at 4.000s, healed at 5.000s):\n  n2 did not recover within");
    assertThatThrownBy(() -> run.unavailableAtMost(ofSeconds(10)))
        .isInstanceOf(RecoveryError.class)
        .hasMessageContaining("n2 failed while no fault was active");
  }

  @ParameterizedTest
  @EnumSource(names = {"ERROR", "REJECTED"})
  void an_active_node_that_only_returns_errors_is_inconclusive(FailureCause cause) {
    Run run = run(POLLING, failing(cause, 99));
    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.text()).contains("n2 was not seen to recover", "oops");
  }

  @ParameterizedTest
  @EnumSource(names = {"ERROR", "REJECTED"})
  void a_standby_or_a_deposed_leader_may_reject_everything(FailureCause cause) {
    run(POLLING, (node, op) -> node.equals("n1") ? op.ok() : op.fail(cause, "standby"))
        .recoversWithin(ofSeconds(1))
        .unavailableAtMost(ofSeconds(1));
    run(
            POLLING,
            (node, op) ->
                node.equals("n1") == op.time() < 4 * SECOND ? op.ok() : op.fail(cause, "standby"))
        .recoversWithin(ofSeconds(1));
  }

  @Test
  void a_node_that_has_shown_no_role_before_the_fault_must_serve_as_its_peers_do() {
    BiFunction<String, Op, Op> late =
        (node, op) ->
            node.equals("n3")
                ? op.fail(op.time() < 4 * SECOND ? NOT_SENT : FailureCause.ERROR, "oops")
                : op.ok();

    assertThat(run(3, POLLING, late).text())
        .contains("is INCONCLUSIVE", "n3 was not seen to recover");
    run(3, POLLING, (node, op) -> node.equals("n3") ? op.fail(FailureCause.ERROR, "") : op.ok())
        .recoversWithin(ofSeconds(1));
  }

  @Test
  void a_node_may_go_on_rejecting_what_healthy_nodes_reject_too() {
    var later = failing(REJECTED, 99);
    run(
            POLLING,
            (node, op) ->
                op.time() < 4 * SECOND && op.index() % 3 == 0
                    ? op.fail(REJECTED, "held")
                    : later.apply(node, op))
        .recoversWithin(ofSeconds(1));
  }

  @Test
  void a_node_that_clients_never_reached_is_missing_evidence() {
    Run run = run(POLLING, (node, op) -> node.equals("n1") ? op.ok() : op.fail(NOT_SENT, "oops"));
    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.verdict().evidence().causes())
        .extracting(Gap::cause)
        .containsExactly(Gap.Cause.NODE_NOT_REACHED);
    assertThatThrownBy(run::assertNoViolation).isInstanceOf(InconclusiveError.class);
  }

  @Test
  void a_final_phase_without_a_success_does_not_pass_a_regression_test() {
    Run run =
        run(
            eachProcess(invoke("read")),
            (node, op) -> op.time() < 6 * SECOND ? op.ok() : op.fail(REJECTED, "busy"));
    assertThat(run.verdict().evidence().causes())
        .extracting(Gap::cause)
        .containsOnly(Gap.Cause.NO_SUCCESS);
    assertThatThrownBy(run::assertNoViolation).isInstanceOf(InconclusiveError.class);
  }

  @Test
  void a_node_that_was_polled_for_less_than_the_recovery_time_is_no_violation() {
    Run once = run(eachProcess(invoke("read")), failing(NOT_SENT, 99));
    assertThat(once.text()).contains("is INCONCLUSIVE", "n2 was not seen to recover");
    assertThatThrownBy(() -> once.recoversWithin(ofSeconds(5)))
        .isInstanceOf(InconclusiveError.class);
    assertThat(run(POLLING.timeLimit(ofSeconds(4)), failing(NOT_SENT, 99)).outcome())
        .isEqualTo(Outcome.INCONCLUSIVE);
  }
}
