package dev.ordeal.systems.ring;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that Ordeal detects the stale reads of {@code ring-quorum-naive}: its quorums overlap, but
 * a read does not write its value back before returning it.
 */
@ExtendWith(OrdealExtension.class)
class NaiveQuorumRingTrial {
  private static final String SYSTEM = "ring-quorum-naive";

  @Test
  void simulated(Trial trial) {
    judge(trial, Clusters.simulated(SYSTEM));
  }

  @Test
  @Tag("long")
  void processes(Trial trial) {
    judge(trial, Clusters.processes(SYSTEM));
  }

  @Test
  @Tag("long")
  @RequiresContainers
  void containers(Trial trial) {
    judge(trial, Clusters.containers(SYSTEM));
  }

  @Test
  @Tag("long")
  void its_sound_twin_is_acquitted(Trial trial) {
    var twin = RingTrials.changing(Clusters.simulated("ring-atomic"));
    RingTrials.longWays(trial.on(twin)).run().assertValid();
  }

  private static void judge(Trial trial, Backend backend) {
    RingTrials.longWays(trial.on(RingTrials.changing(backend))).run().assertAnomaly("stale-read");
  }
}
