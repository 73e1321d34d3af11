package dev.ordeal.systems.lock;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that Ordeal detects the bug of {@code lock-lease}: without fencing, a holder that is paused
 * beyond its lease can still write when it resumes.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class LeaseLockTrial {
  private static final String SYSTEM = "lock-lease";

  @Test
  void simulated(Trial trial) {
    LockTrials.lease(trial.on(Clusters.simulated(SYSTEM))).run().assertAnomaly("stale-token-write");
  }
}
