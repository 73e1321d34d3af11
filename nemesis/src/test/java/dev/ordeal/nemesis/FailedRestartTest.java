package dev.ordeal.nemesis;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Progress;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Outcome;
import java.net.ConnectException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the verdict on nodes that fail to restart. Also tests the trial's setup hook. */
@Tag("ci")
@Timeout(180)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs /bin/sh")
class FailedRestartTest {
  private static final String CAUSE = "bad checksum in " + "a/very/long/path/".repeat(10) + "wal";
  private static final Plan KILL_N2 = once(Fault.kill(Targets.named("n2")));

  @TempDir private Path store;
  private final Set<String> started = new HashSet<>();
  private final Set<String> down = ConcurrentHashMap.newKeySet();

  private static Cycle once(Fault fault) {
    return fault.every(ofSeconds(60)).lasting(ofMillis(300)).after(ofMillis(300));
  }

  private Trial trial(Plan plan) {
    var requests = invoke("ask").repeat().stagger(ofMillis(10));
    var workload =
        new Workload(
            "asking",
            node ->
                op -> {
                  if (down.contains(node.name())) {
                    throw new ConnectException("Connection refused");
                  }
                  return op.ok();
                },
            requests,
            eachProcess(invoke("ask").untilOk().stagger(ofMillis(50))),
            "progress",
            new Progress("ask", "a response"));
    return Trial.named("restart")
        .store(RunStore.at(store))
        .quiet()
        .seed(7)
        .workload(workload)
        .concurrency(3)
        .faults(plan)
        .time(ofSeconds(2))
        .recovery(ofSeconds(2));
  }

  /** Returns a trial of three simulated nodes that run {@code failure} at each restart. */
  private Trial simulated(Plan plan, BiConsumer<SimulatedHost, Runnable> failure) {
    return trial(plan).on(SimulatedBackend.of(3, name -> new Fragile(failure)));
  }

  private Trial simulated(Plan plan) {
    return simulated(plan, (host, crash) -> crash.run());
  }

  private final class Fragile implements SimulatedNode {
    private final BiConsumer<SimulatedHost, Runnable> failure;

    Fragile(BiConsumer<SimulatedHost, Runnable> failure) {
      this.failure = failure;
    }

    @Override
    public void start(SimulatedHost host) {
      down.remove(host.name());
      host.disk().write("state", Map.of());
      if (!started.add(host.name())) {
        failure.accept(host, () -> crash(host));
      }
    }

    private void crash(SimulatedHost host) {
      down.add(host.name());
      throw new IllegalStateException(CAUSE);
    }

    @Override
    public void receive(String src, Map<String, @Nullable Object> body) {}
  }

  private static Anomaly onlyAnomaly(Run run) {
    assertThat(run.verdict().anomalies())
        .as(run.text())
        .extracting(Anomaly::name)
        .containsExactly("failed-restart");
    return run.verdict().anomalies().get(0);
  }

  @Test
  void a_node_that_throws_at_its_restart_is_an_anomaly_also_in_the_stored_history() {
    Run run = simulated(KILL_N2).run();

    Anomaly found = onlyAnomaly(run);
    assertThat(found.because()).startsWith("n2 cannot start again after the kill").contains(CAUSE);
    assertThat(found.witness()).extracting(op -> op.f()).containsExactly("kill", "heal");
    var stored = StoredRun.open(run.directory()).history();
    var again =
        EvidenceOf.complete(Verdict.valid(), stored, KILL_N2.kinds(), Expectations.standard());
    assertThat(again.anomalies()).containsExactly(found);
  }

  @Test
  void so_is_one_that_crashes_soon_after_each_restart() {
    onlyAnomaly(simulated(KILL_N2, (host, crash) -> host.after(ofMillis(50), crash)).run());
  }

  @Test
  void a_restart_that_fails_only_once_is_a_note() {
    var crashed = new HashSet<String>();
    Run run =
        simulated(
                KILL_N2,
                (host, crash) -> {
                  if (crashed.add(host.name())) {
                    crash.run();
                  }
                })
            .run();
    run.assertValid();
    assertThat(run.verdict().evidence().notes()).anyMatch(note -> note.contains(CAUSE));
  }

  @Test
  void an_expected_failure_leaves_the_verdict_of_the_other_nodes() {
    Run run = simulated(KILL_N2).expectsFailedRestarts("n2").run();
    run.assertValid();
    assertThat(run.verdict().evidence().notes())
        .anyMatch(note -> note.startsWith("n2 cannot start again, as the trial expects"));
  }

  @Test
  void the_expectation_covers_only_the_nodes_that_it_names() {
    onlyAnomaly(simulated(KILL_N2).expectsFailedRestarts("n1").run());
    assertThatThrownBy(simulated(KILL_N2).expectsFailedRestarts("n9")::run)
        .isInstanceOf(SetupFailure.class);
  }

  @Test
  void a_node_may_refuse_to_start_without_its_disk() {
    Run run = simulated(once(Fault.loseDisk(Targets.named("n2")))).run();
    assertThat(run.verdict().anomalies()).isEmpty();
    assertThat(run.verdict().evidence().notes())
        .anyMatch(note -> note.contains("which is allowed after the lose-disk"));
  }

  @Test
  void a_disk_loss_that_the_node_survived_does_not_excuse_a_later_failure() {
    var restarts = new AtomicInteger();
    var kill = Fault.kill(Targets.named("n2")).once(ofMillis(100)).after(ofMillis(1700));
    var plan = Plan.together(once(Fault.loseDisk(Targets.named("n2"))).during(ofMillis(400)), kill);

    Run run =
        simulated(
                plan,
                (host, crash) -> {
                  if (restarts.incrementAndGet() > 1) {
                    crash.run();
                  }
                })
            .run();

    assertThat(onlyAnomaly(run).because()).startsWith("n2 cannot start again after the kill");
  }

  @Test
  void a_node_that_may_need_an_excused_one_proves_nothing() {
    var plan = once(Fault.kill(Targets.named("n1", "n2")));
    Run run = simulated(plan).expectsFailedRestarts("n2").run();
    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.verdict().evidence().gaps()).anyMatch(gap -> gap.contains("may depend on"));
  }

  @Test
  void the_heal_of_a_disk_fault_does_not_start_a_node_that_a_kill_holds_down() {
    var kill = Fault.kill(Targets.named("n2")).every(ofSeconds(60)).lasting(ofSeconds(1));
    var plan = Plan.together(once(Fault.fullDisk(Targets.all())), kill.after(ofMillis(400)));
    var restarts = new ArrayList<Long>();
    simulated(plan, (host, crash) -> restarts.add(host.now())).run();
    assertThat(restarts).hasSize(1).allMatch(time -> time >= ofMillis(1_400).toNanos());
  }

  /** The second script lets the node become ready, and then ends it. */
  @ParameterizedTest
  @ValueSource(strings = {"", "timeout 2 \"$@\";"})
  void a_process_that_cannot_start_again_is_an_anomaly_with_its_log(String before) {
    String script =
        "[ -e started ] && { %s echo %s; exit 1; }; touch started; exec \"$@\""
            .formatted(before, CAUSE);
    var backend = ProcessBackend.of(3, place -> wrapped(script, place)).startTimeout(ofSeconds(5));
    Run run = trial(KILL_N2).on(backend).time(ofSeconds(4)).run();
    assertThat(onlyAnomaly(run).because()).contains("exit code 1").endsWith("| " + CAUSE);
    System.out.println(run.text());
  }

  private static List<String> wrapped(String script, NodePlace place) {
    var command = new ArrayList<>(List.of("/bin/sh", "-c", script, "sh"));
    var node = JavaCommand.of(EchoNode.class).archived(false).arguments("${address}", "${data}");
    command.addAll(node.apply(place));
    return command;
  }

  @Test
  void the_setup_hook_runs_once_when_all_nodes_are_up_and_before_clients() {
    var calls = new ArrayList<Integer>();
    Run run =
        simulated(KILL_N2, (host, crash) -> {})
            .setup(nodes -> calls.add(started.size()))
            .setup(nodes -> down.add("n1"))
            .run();
    assertThat(calls).containsExactly(3);
    assertThat(run.history().oks("ask")).isNotEmpty().noneMatch(op -> op.process() % 3 == 0);
  }

  @Test
  void a_setup_hook_that_throws_is_a_setup_failure_with_the_cause() {
    var trial =
        simulated(KILL_N2)
            .setup(nodes -> {
              throw new SQLException("no such schema");
            });
    assertThatThrownBy(trial::run)
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("the setup hook failed: java.sql.SQLException: no such schema")
        .hasRootCauseInstanceOf(SQLException.class);
  }
}
