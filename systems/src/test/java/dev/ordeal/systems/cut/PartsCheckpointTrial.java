package dev.ordeal.systems.cut;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.ConvictedInEveryWorld;

/** Parts that are saved one by one lack money, or have it twice. */
class PartsCheckpointTrial extends ConvictedInEveryWorld {
  PartsCheckpointTrial() {
    super("checkpoint-parts");
  }

  @Override
  protected void convict(Trial trial) {
    CutTrials.slowLinks(trial).run().assertAnomaly("read-skew");
  }
}
