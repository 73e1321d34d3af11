package dev.ordeal.systems.lock;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.ConvictedInEveryWorld;
import org.junit.jupiter.api.Test;

/** A mutex per node is no distributed lock: convicted with no fault at all. */
class LocalLockTrial extends ConvictedInEveryWorld {
  LocalLockTrial() {
    super("lock-local");
  }

  @Override
  protected void convict(Trial trial) {
    LockTrials.local(trial).run().assertAnomaly("mutual-exclusion");
  }

  /** One of its family is tried on real nodes in every build. */
  @Test
  @Override
  protected void processes(Trial trial) {
    super.processes(trial);
  }
}
