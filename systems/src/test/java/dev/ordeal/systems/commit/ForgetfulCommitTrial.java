package dev.ordeal.systems.commit;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import dev.ordeal.systems.RealNodes;

/**
 * Tests that Ordeal detects the bug of {@code 2pc-forgetful}: its coordinator has no log, so a
 * crash between the two phases leaves a transaction partly committed.
 */
class ForgetfulCommitTrial extends BuggySystemTests {
  ForgetfulCommitTrial() {
    super("2pc-forgetful", "fractured-commit");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return CommitTrials.forgetful(trial);
  }

  /** On real nodes, a run may show only the appends that the crash loses. */
  @Override
  protected void assertDetected(Trial trial) {
    RealNodes.assertAnomaly(exposing(trial), "fractured-commit", "lost-append");
  }
}
