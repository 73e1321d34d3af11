package dev.ordeal.systems.election;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that {@code election-terms}, in which a majority grants a lease, has at most one leader at
 * a time under faults.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class TermElectionTrial {
  private static final String SYSTEM = "election-terms";

  @Test
  void simulated(Trial trial) {
    ElectionTrials.terms(trial.on(Clusters.simulated(SYSTEM))).run().assertValid();
  }

  @Test
  void simulated_under_everything(Trial trial) {
    ElectionTrials.everything(trial.on(Clusters.simulated(SYSTEM))).run().assertValid();
  }
}
