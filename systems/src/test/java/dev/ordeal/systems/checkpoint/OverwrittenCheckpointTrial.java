package dev.ordeal.systems.checkpoint;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.ConvictedInEveryWorld;
import org.junit.jupiter.api.Test;

/** A state that is written over one file loses what came after, and is torn by a crash. */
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
