package dev.ordeal.systems.cut;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that Ordeal detects the bug of {@code checkpoint-parts}: each branch takes its snapshot
 * independently, so money is missed or counted twice.
 */
@Tag("ci")
class PartsCheckpointTrial extends BuggySystemTests {
  PartsCheckpointTrial() {
    super("checkpoint-parts", "read-skew");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return CutTrials.slowLinks(trial);
  }
}
