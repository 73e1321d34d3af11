package dev.ordeal.systems.commit;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.ConvictedInEveryWorld;

/** A coordinator without a log that is killed between two phases leaves half a transaction. */
class ForgetfulCommitTrial extends ConvictedInEveryWorld {
  ForgetfulCommitTrial() {
    super("2pc-forgetful");
  }

  @Override
  protected void convict(Trial trial) {
    CommitTrials.forgetful(trial).run().assertAnomaly("fractured-commit");
  }
}
