package dev.ordeal.systems.blocks;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.CorrectSystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that {@code blocks-together} restores a consistent, intact state after crashes and disk
 * faults.
 */
@Tag("ci")
class BlocksTogetherTrial extends CorrectSystemTests {
  BlocksTogetherTrial() {
    super("blocks-together");
  }

  @Override
  protected Trial inSimulation(Trial trial) {
    return BlockTrials.onDisks(trial);
  }
}
