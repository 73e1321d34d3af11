package dev.ordeal.systems.lock;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that {@code lock-fenced}, a replicated lock with fencing tokens, stays correct under
 * overlapping faults.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class FencedLockTrial {
  private static final String SYSTEM = "lock-fenced";

  @Test
  void simulated(Trial trial) {
    LockTrials.everything(trial.on(Clusters.simulatedUnreliable(SYSTEM))).run().assertValid();
  }
}
