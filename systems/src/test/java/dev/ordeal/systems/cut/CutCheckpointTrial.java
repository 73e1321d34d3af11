package dev.ordeal.systems.cut;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.CorrectSystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that the consistent cuts of {@code checkpoint-cut} count all money exactly once, despite
 * transfers in flight and crashes.
 */
@Tag("ci")
class CutCheckpointTrial extends CorrectSystemTests {
  CutCheckpointTrial() {
    super("checkpoint-cut");
  }

  @Override
  protected Trial inSimulation(Trial trial) {
    return CutTrials.powerLosses(trial);
  }
}
