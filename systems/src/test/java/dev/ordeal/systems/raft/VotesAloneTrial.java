package dev.ordeal.systems.raft;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.RealNodes;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that Ordeal detects the bugs of {@code raft-votes}, a simplified Raft: it loses the tail of
 * its log, and deposed leaders serve stale reads.
 */
@ExtendWith(OrdealExtension.class)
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

  private static void assertInvalid(Trial trial, Backend backend) {
    RealNodes.assertAnomaly(RaftTrials.votes(trial.on(backend)), "lost-write");
    RealNodes.assertAnomaly(RaftTrials.votes(trial.on(backend)), "stale-read");
    RealNodes.assertAnomaly(
        RaftTrials.restarts(trial.on(backend), Duration.ofSeconds(7)), "two-leaders-in-one-term");
  }
}
