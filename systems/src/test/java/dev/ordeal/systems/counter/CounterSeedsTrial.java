package dev.ordeal.systems.counter;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.ring.RingTrials;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the trials of the replicated counters with many seeds: {@code mvn verify -Ptrials
 * -Dordeal.seeds=200}.
 */
@Tag("long")
@ExtendWith(OrdealExtension.class)
class CounterSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;
  private static final String BROADCAST = "counter-broadcast";
  private static final String REPLICATED = "counter-replicated";

  @Test
  void simulated_broadcasts_are_convicted_of_losses(Trial trial) {
    var cutOff = CounterTrials.cutOff(trial.on(Clusters.simulated(BROADCAST)));
    Seeds.configured().assertAnomaly(cutOff, "lost-increment", NEARLY_ALWAYS);
  }

  @Test
  void simulated_broadcasts_are_convicted_of_disagreeing(Trial trial) {
    var apart = CounterTrials.apart(trial.on(Clusters.simulated(BROADCAST)));
    Seeds.configured().assertAnomaly(apart, "divergent-replicas", NEARLY_ALWAYS);
  }

  @Test
  void simulated_broadcasts_are_convicted_of_counting_twice(Trial trial) {
    var slow = CounterTrials.slowLinks(trial.on(Clusters.simulated(BROADCAST)));
    Seeds.configured().assertAnomaly(slow, "repeated-increment", NEARLY_ALWAYS);
  }

  @Test
  void simulated_logs_are_acquitted(Trial trial) {
    var nodes = Clusters.simulatedUnreliable(REPLICATED);
    Seeds.configured().assertValid(CounterTrials.everything(trial.on(nodes)));
  }

  @Test
  void simulated_logs_are_acquitted_while_members_change(Trial trial) {
    var nodes = RingTrials.changing(Clusters.simulated(REPLICATED));
    Seeds.configured().assertValid(CounterTrials.members(trial.on(nodes)));
  }

  @Test
  void broadcasts_on_processes_are_convicted(Trial trial) {
    var cutOff = CounterTrials.cutOff(trial.on(Clusters.processes(BROADCAST)));
    Seeds.configured()
        .assertAnomaly(cutOff, Set.of("lost-increment", "repeated-increment"), NEARLY_ALWAYS);
  }

  @Test
  void logs_on_processes_are_acquitted(Trial trial) {
    Seeds.configured().assertValid(CounterTrials.crashes(trial.on(Clusters.processes(REPLICATED))));
  }
}
