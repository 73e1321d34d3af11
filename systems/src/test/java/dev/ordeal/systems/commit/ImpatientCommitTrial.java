package dev.ordeal.systems.commit;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.ConvictedInEveryWorld;

/** A participant that aborts on its own after a yes is without what the others have. */
class ImpatientCommitTrial extends ConvictedInEveryWorld {
  ImpatientCommitTrial() {
    super("2pc-impatient");
  }

  @Override
  protected void convict(Trial trial) {
    CommitTrials.impatient(trial).run().assertAnomaly("fractured-commit");
  }
}
