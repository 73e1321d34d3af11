package dev.ordeal.systems.paxos;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that {@code paxos-log}, a key-value store on a Paxos log, stays linearizable under
 * overlapping faults.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class LogPaxosTrial {
  private static final String SYSTEM = "paxos-log";

  @Test
  void simulated(Trial trial) {
    PaxosTrials.log(trial.on(Clusters.simulated(SYSTEM))).run().assertValid();
  }
}
