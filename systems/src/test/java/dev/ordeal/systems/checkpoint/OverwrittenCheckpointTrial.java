package dev.ordeal.systems.checkpoint;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.ConvictedInEveryWorld;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal detects the bugs of {@code checkpoint-overwritten}: it loses changes made since
 * the last checkpoint, and a crash can tear the checkpoint that it overwrites in place.
 */
class OverwrittenCheckpointTrial extends ConvictedInEveryWorld {
  private static final String SYSTEM = "checkpoint-overwritten";

  OverwrittenCheckpointTrial() {
    super(SYSTEM);
  }

  @Override
  protected void convict(Trial trial) {
    CheckpointTrials.restarts(trial).run().assertAnomaly("lost-append");
  }

  @Test
  void simulated_restarts_while_it_saves(Trial trial) {
    CheckpointTrials.restartsWhileSaving(trial.on(Clusters.simulated(SYSTEM)))
        .run()
        .assertAnomaly("wrong-total");
  }
}
