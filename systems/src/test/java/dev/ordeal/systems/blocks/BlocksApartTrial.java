package dev.ordeal.systems.blocks;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.ConvictedInEveryWorld;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Blocks that are saved and restored one by one are of different ages, and damaged ones count. */
class BlocksApartTrial extends ConvictedInEveryWorld {
  private static final String SYSTEM = "blocks-apart";

  BlocksApartTrial() {
    super(SYSTEM);
  }

  @Override
  protected void convict(Trial trial) {
    // A read of all that comes before the damage and one after it may tell the same as a skew.
    BlockTrials.restarts(trial).run().assertAnomaly(Set.of("wrong-total", "read-skew"));
  }

  @Test
  void simulated_damage(Trial trial) {
    BlockTrials.damage(trial.on(Clusters.simulated(SYSTEM))).run().assertAnomaly("thin-air-read");
  }
}
