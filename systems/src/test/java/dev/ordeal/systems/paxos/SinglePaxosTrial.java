package dev.ordeal.systems.paxos;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that {@code paxos-single} decides only one value per slot under overlapping faults. */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class SinglePaxosTrial {
  private static final String SYSTEM = "paxos-single";

  @Test
  void simulated(Trial trial) {
    PaxosTrials.single(trial.on(Clusters.simulated(SYSTEM))).run().assertValid();
  }
}
