package dev.ordeal.systems.cut;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.CorrectSystemTests;

/**
 * Tests that the consistent cuts of {@code checkpoint-cut} count all money exactly once, despite
 * transfers in flight and crashes.
 */
class CutCheckpointTrial extends CorrectSystemTests {
  CutCheckpointTrial() {
    super("checkpoint-cut");
  }

  @Override
  protected Trial inSimulation(Trial trial) {
    return CutTrials.powerLosses(trial);
  }
}
