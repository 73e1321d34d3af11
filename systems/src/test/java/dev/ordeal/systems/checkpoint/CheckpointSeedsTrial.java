package dev.ordeal.systems.checkpoint;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the trials of the checkpointing stores in simulation with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class CheckpointSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_checkpoints_without_a_log_are_invalid(Trial trial) {
    assertInvalid(trial, Clusters.simulated("checkpoint-overwritten"));
  }

  @Test
  void simulated_checkpoints_with_a_log_are_valid(Trial trial) {
    var backend = Clusters.simulatedUnreliable("checkpoint-log");
    Simulations.assertValid(CheckpointTrials.onDisks(trial.on(backend)));
  }

  @Test
  void simulated_checkpoints_with_a_log_lose_nothing_of_lists(Trial trial) {
    var backend = Clusters.simulatedUnreliable("checkpoint-log");
    Simulations.assertValid(CheckpointTrials.listsOnDisks(trial.on(backend)));
  }

  private static void assertInvalid(Trial trial, Backend backend) {
    var between = CheckpointTrials.restarts(trial.on(backend));
    Simulations.seeds().assertAnomaly(between, "lost-append", NEARLY_ALWAYS);
    var meanwhile = CheckpointTrials.restartsWhileSaving(trial.on(backend));
    Simulations.seeds().assertAnomaly(meanwhile, "wrong-total", NEARLY_ALWAYS);
  }
}
