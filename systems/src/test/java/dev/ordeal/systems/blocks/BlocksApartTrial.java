package dev.ordeal.systems.blocks;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal detects the bugs of {@code blocks-apart}: it saves and restores each block
 * separately, so it mixes blocks of different ages, and it accepts corrupted blocks.
 */
@Tag("ci")
class BlocksApartTrial extends BuggySystemTests {
  private static final String SYSTEM = "blocks-apart";

  BlocksApartTrial() {
    // Reads before and after the damage may reveal the same bug as read skew.
    super(SYSTEM, "wrong-total", "read-skew");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return BlockTrials.restarts(trial);
  }

  @Test
  void simulated_damage(Trial trial) {
    BlockTrials.damage(trial.on(Clusters.simulated(SYSTEM))).run().assertAnomaly("thin-air-read");
  }
}
