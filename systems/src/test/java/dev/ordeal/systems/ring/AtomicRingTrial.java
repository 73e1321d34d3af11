package dev.ordeal.systems.ring;

import static dev.ordeal.nemesis.Plan.when;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.Trigger;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.RealNodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that the registers of {@code ring-atomic} stay linearizable under node, network and disk
 * faults and membership changes.
 */
@ExtendWith(OrdealExtension.class)
class AtomicRingTrial {
  private static final String SYSTEM = "ring-atomic";

  @Test
  void simulated(Trial trial) {
    RingTrials.atomic(trial.on(RingTrials.changingMeanwhile(Clusters.simulated(SYSTEM))))
        .run()
        .assertValid();
  }

  /**
   * The first two faults run alone, because the others can keep them from being confirmed. Each
   * step waits for a {@code cas}, which may not succeed between the faults of a timetable.
   */
  @Test
  @Tag("long")
  void processes(Trial trial) {
    var served = Trigger.ok(5, "cas");
    var leave = Fault.leave(Targets.one()).once(ofMillis(500));
    var slow = Fault.slow(Shape.MAJORITIES_RING, ofMillis(200)).once(ofMillis(500));
    var plan =
        when(served, leave)
            .then(when(served, slow))
            .then(when(served, RingTrials.overlappingFaults()));
    var ring = trial.on(RingTrials.changing(Clusters.processes(SYSTEM)));

    RealNodes.assertValid(RingTrials.atomic(ring, plan).time(ofSeconds(40)).pace(0.5));
  }

  @Test
  @Tag("long")
  void simulated_with_membership_changes_that_some_nodes_miss(Trial trial) {
    var ring = Clusters.simulated(SYSTEM, RingTrials.SELDOM_GOSSIP);
    RingTrials.missedChanges(trial.on(RingTrials.changingMeanwhile(ring))).run().assertValid();
  }

  @Test
  @Tag("long")
  void simulated_with_proposers_that_learn_the_outcome_late(Trial trial) {
    RingTrials.retries(trial.on(Clusters.simulated(SYSTEM))).run().assertValid();
  }

  @Test
  @Tag("long")
  void simulated_on_disks_that_lose_power(Trial trial) {
    RingTrials.onDisks(trial.on(Clusters.simulated(SYSTEM))).run().assertValid();
  }

  @Test
  @Tag("long")
  void simulated_without_syncs_on_disks_that_lose_power(Trial trial) {
    RingTrials.onDisks(trial.on(Clusters.simulatedUnsynced(SYSTEM)))
        .run()
        .assertAnomaly("lost-write");
  }
}
