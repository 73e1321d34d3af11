package dev.ordeal.systems.ring;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that Ordeal detects the stale reads of {@code ring-quorum-naive}: its quorums overlap, but
 * a read does not write its value back before returning it.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class NaiveQuorumRingTrial {
  private static final String SYSTEM = "ring-quorum-naive";

  @Test
  void simulated(Trial trial) {
    exposing(trial, Clusters.simulated(SYSTEM)).run().assertAnomaly("stale-read");
  }

  private static Trial exposing(Trial trial, Backend backend) {
    return RingTrials.longWays(trial.on(RingTrials.changing(backend)));
  }
}
