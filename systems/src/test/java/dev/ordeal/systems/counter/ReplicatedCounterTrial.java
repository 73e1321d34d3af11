package dev.ordeal.systems.counter;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that {@code counter-replicated}, which orders all updates in one log, counts each request
 * exactly once under faults and membership changes.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class ReplicatedCounterTrial {
  private static final String SYSTEM = "counter-replicated";

  @Test
  void simulated(Trial trial) {
    CounterTrials.everything(trial.on(Clusters.simulatedUnreliable(SYSTEM))).run().assertValid();
  }
}
