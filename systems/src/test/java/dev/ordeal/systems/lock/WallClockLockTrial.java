package dev.ordeal.systems.lock;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that Ordeal detects the bug of {@code lock-wall}: it times leases with the wall clock, so a
 * forward clock jump creates two holders. The variant with a monotonic clock passes.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class WallClockLockTrial {
  @Test
  void simulated(Trial trial) {
    LockTrials.clocks(trial.on(Clusters.simulated("lock-wall")))
        .run()
        .assertAnomaly("stale-token-write");
  }

  @Test
  void the_variant_with_a_monotonic_clock_is_valid(Trial trial) {
    LockTrials.clocks(trial.on(Clusters.simulated("lock-lease"))).run().assertValid();
  }
}
