package dev.ordeal.systems.commit;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that Ordeal detects the bug of {@code 2pc-forgetful}: its coordinator has no log, so a
 * crash between the two phases leaves a transaction partly committed.
 */
@Tag("ci")
class ForgetfulCommitTrial extends BuggySystemTests {
  ForgetfulCommitTrial() {
    super("2pc-forgetful", "fractured-commit");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return CommitTrials.forgetful(trial);
  }
}
