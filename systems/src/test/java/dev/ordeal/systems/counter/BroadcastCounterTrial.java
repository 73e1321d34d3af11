package dev.ordeal.systems.counter;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import dev.ordeal.systems.Clusters;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal detects the bugs of {@code counter-broadcast}: unreachable replicas miss
 * increments, and retransmitted increments are counted twice.
 */
@Tag("ci")
class BroadcastCounterTrial extends BuggySystemTests {
  private static final String SYSTEM = "counter-broadcast";

  BroadcastCounterTrial() {
    super(SYSTEM, "lost-increment", "repeated-increment");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return CounterTrials.cutOff(trial);
  }

  @Test
  void simulated_under_partitions(Trial trial) {
    CounterTrials.apart(trial.on(Clusters.simulated(SYSTEM)))
        .run()
        .assertAnomaly(Set.of("divergent-replicas", "lost-increment"));
  }

  @Test
  void simulated_on_slow_links(Trial trial) {
    CounterTrials.slowLinks(trial.on(Clusters.simulated(SYSTEM)))
        .run()
        .assertAnomaly("repeated-increment");
  }
}
