package dev.ordeal.systems.lock;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.internal.disks.FuseSupport;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.RealNodes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the scenarios of {@link LockDisksTest} on real processes, with FUSE disks that drop unsynced
 * data on power loss.
 */
@Tag("long")
@ExtendWith(OrdealExtension.class)
class LockDisksTrial {
  private static final String SYSTEM = "lock-fenced";

  @BeforeEach
  void needsDisks() {
    var problem = FuseSupport.problem();
    assumeTrue(problem.isEmpty(), problem::orElseThrow);
  }

  @Test
  void a_lock_that_syncs_before_responding_is_valid(Trial trial) {
    RealNodes.assertValid(LockTrials.onDisks(trial.on(Clusters.processes(SYSTEM).withDisks())));
  }

  @Test
  void a_lock_that_does_not_sync_is_invalid(Trial trial) {
    // After the loss, timing decides whether an acquire or a read is served first.
    RealNodes.assertAnomaly(
        LockTrials.onDisks(trial.on(Clusters.processesUnsynced(SYSTEM).withDisks())),
        "token-not-growing",
        "stale-read");
  }

  @Test
  void a_lock_whose_nodes_crash_on_disk_errors_is_valid(Trial trial) {
    RealNodes.assertValid(LockTrials.onBadDisks(trial.on(Clusters.processes(SYSTEM).withDisks())));
  }
}
