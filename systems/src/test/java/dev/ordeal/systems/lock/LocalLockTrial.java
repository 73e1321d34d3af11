package dev.ordeal.systems.lock;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.ConvictedInEveryWorld;
import dev.ordeal.systems.RealNodes;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal detects, without any fault, that {@code lock-local} violates mutual exclusion:
 * each node has its own mutex.
 */
class LocalLockTrial extends ConvictedInEveryWorld {
  private static final String SYSTEM = "lock-local";

  LocalLockTrial() {
    super(SYSTEM);
  }

  @Override
  protected void convict(Trial trial) {
    LockTrials.local(trial).run().assertAnomaly("mutual-exclusion");
  }

  /** Runs in every build, so that one system of this family is always tested on real processes. */
  @Test
  @Override
  protected void processes(Trial trial) {
    var processes = trial.on(Clusters.processes(SYSTEM));
    RealNodes.seed().assertAnomaly(LockTrials.local(processes), "mutual-exclusion");
  }
}
