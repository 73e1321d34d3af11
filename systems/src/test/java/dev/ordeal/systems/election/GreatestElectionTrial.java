package dev.ordeal.systems.election;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.ConvictedInEveryWorld;
import org.junit.jupiter.api.Test;

/** Each side of a partition has a greatest node, and so a leader. */
class GreatestElectionTrial extends ConvictedInEveryWorld {
  GreatestElectionTrial() {
    super("election-greatest");
  }

  @Override
  protected void convict(Trial trial) {
    ElectionTrials.greatest(trial).run().assertAnomaly("split-brain");
  }

  /** One of its family is tried on real nodes in every build. */
  @Test
  @Override
  protected void processes(Trial trial) {
    super.processes(trial);
  }
}
