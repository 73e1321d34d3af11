package dev.ordeal.systems.commit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.Clusters;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code 2pc-durable}, whose single coordinator logs its decisions. It stays correct under
 * faults, but blocks while the coordinator is down.
 */
@Tag("ci")
class DurableCommitTrial extends SimulatedCorrectCommit {
  private static final String SYSTEM = "2pc-durable";

  DurableCommitTrial() {
    super(SYSTEM);
  }

  /** Blocking is the expected behaviour. The system recovers when its coordinator returns. */
  @Test
  void simulated_without_its_coordinator_nothing_is_committed_until_it_is_back(Trial trial) {
    var run =
        CommitTrials.withoutCoordinator(trial.on(Clusters.simulated(SYSTEM)), "bank")
            .run()
            .assertValid()
            .recoversWithin(ofSeconds(2));
    var kills = Objects.requireNonNull(run.recovery().kinds().get("kill"));
    assertThat(kills.longest().orElseThrow().length()).isGreaterThan(ofMillis(1500));
  }
}
