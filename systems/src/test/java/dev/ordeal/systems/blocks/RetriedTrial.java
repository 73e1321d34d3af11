package dev.ordeal.systems.blocks;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.ConvictedInEveryWorld;

/** Whoever does it another way, and does not undo it first, does it twice. It takes no fault. */
class RetriedTrial extends ConvictedInEveryWorld {

  RetriedTrial() {
    super("blocks-retried");
  }

  @Override
  protected void convict(Trial trial) {
    BlockTrials.calm(trial).run().assertAnomaly("wrong-total");
  }
}
