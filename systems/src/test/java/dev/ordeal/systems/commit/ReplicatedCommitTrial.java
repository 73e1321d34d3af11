package dev.ordeal.systems.commit;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code 2pc-replicated}, which replicates its decisions so that a single crash leaves no
 * transaction in doubt.
 */
@Tag("ci")
class ReplicatedCommitTrial extends SimulatedCorrectCommit {
  private static final String SYSTEM = "2pc-replicated";

  ReplicatedCommitTrial() {
    super(SYSTEM);
  }

  /**
   * Other nodes coordinate while the first node is down, so transactions that avoid its shard
   * continue.
   */
  @Test
  void simulated_without_its_first_node_others_go_on(Trial trial) {
    CommitTrials.withoutCoordinator(trial.on(Clusters.simulated(SYSTEM)), "registers")
        .run()
        .assertValid()
        .recoversWithin(ofSeconds(2))
        .unavailableAtMost(ofSeconds(1))
        .toleratesAtLeast(0.02);
  }
}
