package dev.ordeal.systems.raft;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that the Raft key-value store stays linearizable under node, network and disk faults. */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class RaftTrial {
  private static final String SYSTEM = "raft";

  @Test
  void simulated(Trial trial) {
    RaftTrials.correct(trial.on(Clusters.simulated(SYSTEM))).run().assertValid();
  }

  @Test
  void simulated_elections(Trial trial) {
    RaftTrials.elections(trial.on(Clusters.simulated(SYSTEM))).run().assertValid();
  }

  @Test
  void simulated_on_disks_that_lose_power(Trial trial) {
    RaftTrials.onDisks(trial.on(Clusters.simulated(SYSTEM))).run().assertValid();
  }

  @Test
  void simulated_without_syncs_on_disks_that_lose_power(Trial trial) {
    RaftTrials.onDisks(trial.on(Clusters.simulatedUnsynced(SYSTEM)))
        .run()
        .assertAnomaly("lost-write");
  }
}
