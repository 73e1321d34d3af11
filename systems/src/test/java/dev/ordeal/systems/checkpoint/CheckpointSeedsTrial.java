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
@Tag("long")
@ExtendWith(OrdealExtension.class)
class CheckpointSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_checkpoints_alone_are_convicted(Trial trial) {
    convict(trial, Clusters.simulated("checkpoint-overwritten"));
  }

  @Test
  void simulated_checkpoints_with_a_log_are_acquitted(Trial trial) {
    var world = Clusters.simulatedUnreliable("checkpoint-log");
    Simulations.assertValid(CheckpointTrials.onDisks(trial.on(world)));
  }

  @Test
  void simulated_checkpoints_with_a_log_lose_nothing_of_lists(Trial trial) {
    var world = Clusters.simulatedUnreliable("checkpoint-log");
    Simulations.assertValid(CheckpointTrials.listsOnDisks(trial.on(world)));
  }

  private static void convict(Trial trial, Backend world) {
    var between = CheckpointTrials.restarts(trial.on(world));
    Simulations.seeds().assertAnomaly(between, "lost-append", NEARLY_ALWAYS);
    var meanwhile = CheckpointTrials.restartsWhileSaving(trial.on(world));
    Simulations.seeds().assertAnomaly(meanwhile, "wrong-total", NEARLY_ALWAYS);
  }
}
