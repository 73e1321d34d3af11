package dev.ordeal.systems.commit;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that Ordeal detects the bug of {@code 2pc-unlocked}: it releases locks before the decision,
 * so two transactions can read the same value and one update is lost.
 */
@Tag("ci")
class UnlockedCommitTrial extends BuggySystemTests {
  private static final String SYSTEM = "2pc-unlocked";

  UnlockedCommitTrial() {
    super(SYSTEM, "lost-update");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return CommitTrials.unlocked(trial);
  }
}
