package dev.ordeal.systems.raft;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that Ordeal detects the bugs of {@code raft-votes}, a simplified Raft: it loses the tail of
 * its log, and deposed leaders serve stale reads.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class VotesAloneTrial {
  private static final String SYSTEM = "raft-votes";

  @Test
  void simulated(Trial trial) {
    RaftTrials.votes(trial.on(Clusters.simulated(SYSTEM)))
        .run()
        .assertAnomaly("lost-write")
        .assertAnomaly("stale-read");
  }

  @Test
  void simulated_with_restarts_that_forget_votes(Trial trial) {
    RaftTrials.restarts(trial.on(Clusters.simulated(SYSTEM)))
        .run()
        .assertAnomaly("two-leaders-in-one-term");
  }
}
