package dev.ordeal.systems.cut;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.ConvictedInEveryWorld;

/**
 * Tests that Ordeal detects the bug of {@code checkpoint-parts}: each branch takes its snapshot
 * independently, so money is missed or counted twice.
 */
class PartsCheckpointTrial extends ConvictedInEveryWorld {
  PartsCheckpointTrial() {
    super("checkpoint-parts");
  }

  @Override
  protected void convict(Trial trial) {
    CutTrials.slowLinks(trial).run().assertAnomaly("read-skew");
  }
}
