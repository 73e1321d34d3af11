package dev.ordeal.systems.election;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal detects the split brain of {@code election-greatest}: each side of a partition
 * elects its own greatest node.
 */
class GreatestElectionTrial extends BuggySystemTests {
  private static final String SYSTEM = "election-greatest";

  GreatestElectionTrial() {
    super(SYSTEM, "split-brain");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return ElectionTrials.greatest(trial);
  }

  /**
   * Runs in every CI build, so that one system of this family is always tested on real processes.
   */
  @Test
  @Override
  @Tag("ci")
  protected void processes(Trial trial) {
    super.processes(trial);
  }
}
