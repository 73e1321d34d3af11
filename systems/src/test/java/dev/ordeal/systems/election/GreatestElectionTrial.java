package dev.ordeal.systems.election;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that Ordeal detects the split brain of {@code election-greatest}: each side of a partition
 * elects its own greatest node.
 */
@Tag("ci")
class GreatestElectionTrial extends BuggySystemTests {
  private static final String SYSTEM = "election-greatest";

  GreatestElectionTrial() {
    super(SYSTEM, "split-brain");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return ElectionTrials.greatest(trial);
  }
}
