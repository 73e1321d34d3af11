package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.results.RunStore;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests which plan a trial runs, and that it ignores none of its options. */
@Isolated
@Tag("ci")
class TrialOptionsTest {
  /** The options that every run reads, whatever its plan. */
  private static final Set<String> OF_EVERY_RUN =
      Set.of(
          "again",
          "concurrency",
          "contention",
          "faults",
          "observed",
          "on",
          "pace",
          "quiet",
          "recovery",
          "seed",
          "setup",
          "stepTimeout",
          "store",
          "time",
          "waive",
          "workload");

  private static final Map<String, UnaryOperator<Trial>> OF_EXPERIMENTS =
      Map.of(
          "accept", trial -> trial.accept("*", "hung-call", "known"),
          "allExperiments", Trial::allExperiments,
          "copies", trial -> trial.copies(2),
          "exclude", trial -> trial.exclude("*", "slow"),
          "failFast", Trial::failFast,
          "neverFailsOver", Trial::neverFailsOver,
          "quick", Trial::quick,
          "reactionTime", trial -> trial.reactionTime(ofSeconds(1)),
          "snapshotLogLine", trial -> trial.snapshotLogLine("snapshot"),
          "survivesLossOf", trial -> trial.survivesLossOf(1));

  private static final Map<String, UnaryOperator<Trial>> OF_UNKNOWN_NODE =
      Map.of(
          "expectsFailedRestarts", trial -> trial.expectsFailedRestarts("n9"),
          "forbidLogLine", trial -> trial.forbidLogLine("panic", "n9"),
          "standbys", trial -> trial.standbys("n9"));

  @TempDir private Path folder;

  private static final class Idle implements SimulatedNode {
    @Override
    public void start(SimulatedHost host) {}

    @Override
    public void receive(String source, Map<String, @Nullable Object> body) {}
  }

  private Trial trial() {
    var idle =
        new Workload(
            "idle",
            _ -> op -> op.ok(),
            Generators.invoke("idle").repeat().stagger(Duration.ofMillis(20)),
            Generators.eachProcess(Generators.invoke("idle")),
            "none",
            _ -> Verdict.valid());
    return Trial.named("options")
        .on(SimulatedBackend.of(1, _ -> new Idle()))
        .workload(idle)
        .seed(1)
        .store(RunStore.at(folder).withoutReports())
        .quiet();
  }

  private static void assertWholeList(Run run) {
    assertThat(run.experiments())
        .hasSizeGreaterThan(1)
        .noneMatch(result -> result.status() == ExperimentResult.Status.NOT_RUN);
  }

  @Test
  void a_trial_without_a_plan_runs_all_experiments() {
    assertWholeList(trial().run());
  }

  @Test
  void the_default_plan_runs_all_experiments_unless_a_time_is_set() {
    Trial everything = trial().faults(Plan.everything());

    assertWholeList(everything.run());
    assertThat(everything.time(ofSeconds(1)).run().experiments()).isEmpty();
  }

  @Test
  void a_plan_without_faults_injects_nothing() {
    Run run = trial().faults(Plan.calm()).run();

    assertThat(run.experiments()).isEmpty();
    assertThat(run.text()).contains("no fault was injected");
  }

  @Test
  void seeds_run_the_default_plan() {
    assertThatThrownBy(() -> Seeds.of("1").assertAnomaly(trial(), "stale-read"))
        .hasMessageContaining("experiments");
  }

  @Test
  void a_configured_plan_replaces_the_default_one() {
    System.setProperty("ordeal.plan", "pause n1, once for 1 s");
    try {
      Run run = trial().run();

      assertThat(run.experiments()).isEmpty();
      assertThat(Rehearsal.ops(run)).anyMatch(op -> op.f().equals("pause"));
    } finally {
      System.clearProperty("ordeal.plan");
    }
  }

  @Test
  void each_option_is_classified() {
    var classified = new HashSet<>(OF_EVERY_RUN);
    classified.addAll(OF_EXPERIMENTS.keySet());
    classified.addAll(OF_UNKNOWN_NODE.keySet());

    assertThat(
            Stream.of(Trial.class.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .filter(method -> method.getReturnType() == Trial.class)
                .map(Method::getName))
        .hasSameElementsAs(classified);
  }

  @Test
  void an_option_of_the_experiments_is_rejected_by_a_trial_without_them() {
    for (Plan plan : new Plan[] {Plan.calm(), Plan.together(Plan.everything(), Plan.calm())}) {
      OF_EXPERIMENTS.forEach((name, option) ->
          assertThatIllegalStateException()
              .as(name)
              .isThrownBy(option.apply(trial().faults(plan))::run)
              .withMessageContaining(name));
    }
  }

  @Test
  void an_option_for_an_unknown_node_is_rejected() {
    OF_UNKNOWN_NODE.forEach((name, option) ->
        assertThatThrownBy(option.apply(trial().faults(Plan.calm()))::run, name)
            .hasMessageContaining("n9"));
  }

  @Test
  void a_snapshot_line_is_rejected_without_a_cluster() {
    assertThatThrownBy(trial().snapshotLogLine("snapshot")::run)
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("snapshotLogLine needs a cluster");
  }
}
