package dev.ordeal.systems.blocks;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.CorrectSystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that {@code blocks-rolled-back} detects, rolls back and corrects errors of its fast routine
 * before a client can observe them.
 */
@Tag("ci")
class RolledBackTrial extends CorrectSystemTests {
  RolledBackTrial() {
    super("blocks-rolled-back");
  }

  @Override
  protected Trial inSimulation(Trial trial) {
    return BlockTrials.onDisks(trial);
  }
}
