package dev.ordeal.systems.ring;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that Ordeal detects the stale reads and lost updates of {@code ring-sloppy}, which uses
 * sloppy quorums and resolves conflicts by wall-clock time (last write wins).
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class SloppyRingTrial {
  private static final String SYSTEM = "ring-sloppy";

  @Test
  void simulated(Trial trial) {
    exposing(trial, Clusters.simulated(SYSTEM)).run().assertAnomaly("stale-read");
  }

  @Test
  void simulated_with_clocks_that_differ(Trial trial) {
    RingTrials.clocks(trial.on(Clusters.simulated(SYSTEM))).run().assertAnomaly("lost-update");
  }

  private static Trial exposing(Trial trial, Backend backend) {
    return RingTrials.sloppy(trial.on(RingTrials.changing(backend)));
  }
}
