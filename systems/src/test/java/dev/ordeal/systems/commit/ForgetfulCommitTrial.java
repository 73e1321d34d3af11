package dev.ordeal.systems.commit;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.ConvictedInEveryWorld;

/**
 * Tests that Ordeal detects the bug of {@code 2pc-forgetful}: its coordinator has no log, so a
 * crash between the two phases leaves a transaction partly committed.
 */
class ForgetfulCommitTrial extends ConvictedInEveryWorld {
  ForgetfulCommitTrial() {
    super("2pc-forgetful");
  }

  @Override
  protected void convict(Trial trial) {
    CommitTrials.forgetful(trial).run().assertAnomaly("fractured-commit");
  }
}
