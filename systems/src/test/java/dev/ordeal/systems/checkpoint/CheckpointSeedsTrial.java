package dev.ordeal.systems.checkpoint;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the trials of the checkpointing stores with many seeds: {@code mvn verify -Ptrials
 * -Dordeal.seeds=200}.
 */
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
    Seeds.configured().assertValid(CheckpointTrials.onDisks(trial.on(world)));
  }

  @Test
  void simulated_checkpoints_with_a_log_lose_nothing_of_lists(Trial trial) {
    var world = Clusters.simulatedUnreliable("checkpoint-log");
    Seeds.configured().assertValid(CheckpointTrials.listsOnDisks(trial.on(world)));
  }

  @Test
  void checkpoints_alone_on_processes_are_convicted(Trial trial) {
    convict(trial, Clusters.processes("checkpoint-overwritten").withDisks());
  }

  @Test
  void checkpoints_with_a_log_on_processes_are_acquitted(Trial trial) {
    var world = Clusters.processes("checkpoint-log");
    Seeds.configured().assertValid(CheckpointTrials.crashes(trial.on(world)));
  }

  private static void convict(Trial trial, Backend world) {
    var between = CheckpointTrials.restarts(trial.on(world));
    Seeds.configured().assertAnomaly(between, "lost-append", NEARLY_ALWAYS);
    var meanwhile = CheckpointTrials.restartsWhileSaving(trial.on(world));
    Seeds.configured().assertAnomaly(meanwhile, "wrong-total", NEARLY_ALWAYS);
  }
}
