package dev.ordeal.systems.blocks;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.CorrectSystemTests;

/**
 * Tests that {@code blocks-together} restores a consistent, intact state after crashes and disk
 * faults.
 */
class BlocksTogetherTrial extends CorrectSystemTests {
  BlocksTogetherTrial() {
    super("blocks-together");
  }

  @Override
  protected Trial inSimulation(Trial trial) {
    return BlockTrials.onDisks(trial);
  }
}
