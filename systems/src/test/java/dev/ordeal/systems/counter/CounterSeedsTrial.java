package dev.ordeal.systems.counter;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import dev.ordeal.systems.ring.RingTrials;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the trials of the replicated counters in simulation with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class CounterSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;
  private static final String BROADCAST = "counter-broadcast";
  private static final String REPLICATED = "counter-replicated";

  @Test
  void simulated_broadcasts_lose_increments(Trial trial) {
    var cutOff = CounterTrials.cutOff(trial.on(Clusters.simulated(BROADCAST)));
    Simulations.seeds().assertAnomaly(cutOff, "lost-increment", NEARLY_ALWAYS);
  }

  @Test
  void simulated_broadcasts_diverge(Trial trial) {
    var apart = CounterTrials.apart(trial.on(Clusters.simulated(BROADCAST)));
    Simulations.seeds().assertAnomaly(apart, "divergent-replicas", NEARLY_ALWAYS);
  }

  @Test
  void simulated_broadcasts_count_twice(Trial trial) {
    var slow = CounterTrials.slowLinks(trial.on(Clusters.simulated(BROADCAST)));
    Simulations.seeds().assertAnomaly(slow, "repeated-increment", NEARLY_ALWAYS);
  }

  @Test
  void simulated_logs_are_valid(Trial trial) {
    var nodes = Clusters.simulatedUnreliable(REPLICATED);
    Simulations.assertValid(CounterTrials.everything(trial.on(nodes)));
  }

  @Test
  void simulated_logs_are_valid_under_membership_changes(Trial trial) {
    var nodes = RingTrials.changing(Clusters.simulated(REPLICATED));
    Simulations.assertValid(CounterTrials.members(trial.on(nodes)));
  }
}
