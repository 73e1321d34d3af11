package dev.ordeal.systems.ring;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.RealNodes;
import dev.ordeal.systems.WholeMachine;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the registers of {@code ring-atomic} stay linearizable under node, network and disk
 * faults and membership changes.
 */
@ExtendWith(OrdealExtension.class)
// On real nodes, a contended cas must succeed in the two seconds between faults.
@Tag("alone")
class AtomicRingTrial {
  private static final String SYSTEM = "ring-atomic";

  @Test
  void simulated(Trial trial) {
    RingTrials.atomic(trial.on(RingTrials.changingMeanwhile(Clusters.simulated(SYSTEM))))
        .run()
        .assertValid();
  }

  @Test
  @Tag("long")
  void processes(Trial trial) {
    var ring = trial.on(RingTrials.changing(Clusters.processes(SYSTEM)));
    RealNodes.assertValid(onRealNodes(ring));
    RealNodes.assertValid(RingTrials.longWays(ring));
  }

  @ParameterizedTest
  @MethodSource("dev.ordeal.systems.ring.RingTrials#alone")
  @Tag("long")
  void processes_under_each_fault_alone(Plan plan, Trial trial) {
    var ring = trial.on(RingTrials.changing(Clusters.processes(SYSTEM)));
    RealNodes.assertValid(RingTrials.atomic(ring, plan));
  }

  @Test
  @RequiresContainers
  @ExtendWith(WholeMachine.class)
  @Tag("long")
  void containers_under_overlapping_faults(Trial trial) {
    var ring = trial.on(RingTrials.changing(Clusters.containers(SYSTEM)));
    RealNodes.assertValid(onRealNodes(ring));
  }

  private static Trial onRealNodes(Trial ring) {
    // On a busy machine the other faults can keep these two from being confirmed, so each runs
    // alone first.
    var plan =
        Fault.leave(Targets.one())
            .once(Duration.ofMillis(500))
            .then(
                Fault.slow(Shape.MAJORITIES_RING, Duration.ofMillis(200))
                    .once(Duration.ofMillis(500)))
            .then(RingTrials.overlappingFaults());
    return RingTrials.atomic(ring, plan).time(Duration.ofSeconds(22));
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
