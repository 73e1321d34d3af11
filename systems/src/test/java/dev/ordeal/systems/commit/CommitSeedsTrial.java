package dev.ordeal.systems.commit;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the two-phase commit trials in simulation with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class CommitSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_buggy_variants_are_invalid(Trial trial) {
    assertInvalid(trial, Clusters::simulated);
  }

  @Test
  void simulated_correct_variants_are_valid(Trial trial) {
    assertValid(trial, Clusters::simulated);
  }

  @Test
  void simulated_correct_variants_are_valid_under_everything(Trial trial) {
    for (String system : CommitTrials.CORRECT) {
      var nodes = Clusters.simulatedUnreliable(system);
      CommitTrials.everything(trial.on(nodes)).forEach(Simulations::assertValid);
    }
  }

  @Test
  void simulated_correct_variants_are_valid_under_each_fault_alone(Trial trial) {
    assertValidUnderEachFault(trial, Clusters::simulated);
  }

  @Test
  void simulated_correct_variants_are_valid_under_power_loss(Trial trial) {
    assertEachValid(
        CommitTrials.workloads().keySet(),
        (system, workload) ->
            CommitTrials.onDisks(trial.on(Clusters.simulatedUnreliable(system)), workload));
  }

  @Test
  void simulated_correct_variants_are_valid_with_high_latency(Trial trial) {
    assertEachValid(
        List.of("registers", "appends"),
        (system, workload) ->
            CommitTrials.farApart(trial.on(Clusters.simulatedUnreliable(system)), workload));
  }

  private static void assertInvalid(Trial trial, Function<String, Backend> backends) {
    var forgetful = CommitTrials.forgetful(trial.on(backends.apply("2pc-forgetful")));
    Simulations.seeds().assertAnomaly(forgetful, "fractured-commit", NEARLY_ALWAYS);
    var impatient = CommitTrials.impatient(trial.on(backends.apply("2pc-impatient")));
    Simulations.seeds().assertAnomaly(impatient, "fractured-commit", NEARLY_ALWAYS);
    var unlocked = CommitTrials.unlocked(trial.on(backends.apply("2pc-unlocked")));
    Simulations.seeds().assertAnomaly(unlocked, "lost-update", NEARLY_ALWAYS);
  }

  private static void assertValid(Trial trial, Function<String, Backend> backends) {
    assertEachValid(
        CommitTrials.workloads().keySet(),
        (system, workload) -> CommitTrials.correct(trial.on(backends.apply(system)), workload));
  }

  private static void assertValidUnderEachFault(Trial trial, Function<String, Backend> backends) {
    assertEachValid(
        CommitTrials.faults().keySet(),
        (system, plan) -> CommitTrials.alone(trial.on(backends.apply(system)), plan));
  }

  /** Asserts that each correct variant passes with each of the given workloads or plans. */
  private static void assertEachValid(
      Collection<String> with, BiFunction<String, String, Trial> trialOf) {
    for (String system : CommitTrials.CORRECT) {
      for (String one : with) {
        Simulations.assertValid(trialOf.apply(system, one));
      }
    }
  }
}
