package dev.ordeal.systems.blocks;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that Ordeal detects the bug of {@code blocks-retried}: it runs the alternative routine
 * without rolling back the first attempt, so changes are applied twice. No fault is needed.
 */
@Tag("ci")
class RetriedTrial extends BuggySystemTests {

  RetriedTrial() {
    super("blocks-retried", "wrong-total");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return BlockTrials.faultFree(trial);
  }
}
