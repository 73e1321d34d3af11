package dev.ordeal.systems.commit;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.ConvictedInEveryWorld;
import dev.ordeal.systems.RealNodes;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal detects the bug of {@code 2pc-unlocked}: it releases locks before the decision,
 * so two transactions can read the same value and one update is lost.
 */
class UnlockedCommitTrial extends ConvictedInEveryWorld {
  private static final String SYSTEM = "2pc-unlocked";

  UnlockedCommitTrial() {
    super(SYSTEM);
  }

  @Override
  protected void convict(Trial trial) {
    CommitTrials.unlocked(trial).run().assertAnomaly("lost-update");
  }

  /** Real timing decides how the bug shows, so any of its anomalies is accepted. */
  @Test
  @Tag("long")
  @Override
  protected void processes(Trial trial) {
    var anomalies = Set.of("lost-update", "read-skew", "stale-read", "aborted-read");
    RealNodes.seed()
        .assertAnomaly(CommitTrials.unlocked(trial.on(Clusters.processes(SYSTEM))), anomalies, 1);
  }
}
