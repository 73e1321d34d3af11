package dev.ordeal.systems.lock;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.systems.ClusterFaults;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.RealNodes;
import dev.ordeal.systems.WholeMachine;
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

  @Test
  @RequiresContainers
  @ExtendWith(WholeMachine.class)
  void containers(Trial trial) {
    // On a busy machine the other faults can leave no leader to pause, so one pause runs alone
    // first.
    var plan = Fault.pause(Targets.leader()).once(ofSeconds(1)).then(ClusterFaults.crashes());
    var fenced = LockTrials.fenced(trial.on(Clusters.containers(SYSTEM)));
    RealNodes.assertValid(fenced.faults(plan).time(ofSeconds(14)));
  }
}
