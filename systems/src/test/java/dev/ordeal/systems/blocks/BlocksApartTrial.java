package dev.ordeal.systems.blocks;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.ConvictedInEveryWorld;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal detects the bugs of {@code blocks-apart}: it saves and restores each block
 * separately, so it mixes blocks of different ages, and it accepts corrupted blocks.
 */
class BlocksApartTrial extends ConvictedInEveryWorld {
  private static final String SYSTEM = "blocks-apart";

  BlocksApartTrial() {
    super(SYSTEM);
  }

  @Override
  protected void convict(Trial trial) {
    // Reads before and after the damage may reveal the same bug as read skew.
    BlockTrials.restarts(trial).run().assertAnomaly(Set.of("wrong-total", "read-skew"));
  }

  @Test
  void simulated_damage(Trial trial) {
    BlockTrials.damage(trial.on(Clusters.simulated(SYSTEM))).run().assertAnomaly("thin-air-read");
  }
}
