package dev.ordeal.systems.ring;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that the registers of {@code ring-atomic} stay linearizable under node, network and disk
 * faults and membership changes.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class AtomicRingTrial {
  private static final String SYSTEM = "ring-atomic";

  @Test
  void simulated(Trial trial) {
    RingTrials.atomic(trial.on(RingTrials.changingMeanwhile(Clusters.simulated(SYSTEM))))
        .run()
        .assertValid();
  }

  @Test
  void simulated_with_membership_changes_that_some_nodes_miss(Trial trial) {
    var ring = Clusters.simulated(SYSTEM, RingTrials.SELDOM_GOSSIP);
    RingTrials.missedChanges(trial.on(RingTrials.changingMeanwhile(ring))).run().assertValid();
  }

  @Test
  void simulated_with_proposers_that_learn_the_outcome_late(Trial trial) {
    RingTrials.retries(trial.on(Clusters.simulated(SYSTEM))).run().assertValid();
  }

  @Test
  void simulated_on_disks_that_lose_power(Trial trial) {
    RingTrials.onDisks(trial.on(Clusters.simulated(SYSTEM))).run().assertValid();
  }

  @Test
  void simulated_without_syncs_on_disks_that_lose_power(Trial trial) {
    RingTrials.onDisks(trial.on(Clusters.simulatedUnsynced(SYSTEM)))
        .run()
        .assertAnomaly("lost-write");
  }
}
