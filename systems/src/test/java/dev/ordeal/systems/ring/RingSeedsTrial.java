package dev.ordeal.systems.ring;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the hash ring trials in simulation with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class RingSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_buggy_rings_are_invalid(Trial trial) {
    assertInvalid(trial, Clusters::simulated);
    var clocks = RingTrials.clocks(trial.on(Clusters.simulated("ring-sloppy")));
    Simulations.seeds().assertAnomaly(clocks, "lost-update", NEARLY_ALWAYS);
  }

  @Test
  void the_simulated_correct_ring_is_valid(Trial trial) {
    Backend ring = Clusters.simulated("ring-atomic");
    assertValid(trial, ring, RingTrials.changingMeanwhile(ring));
    Backend seldom = Clusters.simulated("ring-atomic", RingTrials.SELDOM_GOSSIP);
    var missedChanges = RingTrials.missedChanges(trial.on(RingTrials.changingMeanwhile(seldom)));
    Simulations.assertValid(missedChanges);
    Simulations.assertValid(RingTrials.retries(trial.on(ring)));
  }

  @Test
  void the_simulated_correct_ring_is_valid_under_everything(Trial trial) {
    var ring = RingTrials.changingMeanwhile(Clusters.simulatedUnreliable("ring-atomic"));
    Simulations.assertValid(RingTrials.everything(trial.on(ring)));
  }

  @Test
  void the_simulated_correct_ring_is_valid_under_each_fault_alone(Trial trial) {
    for (Plan plan : RingTrials.alone()) {
      var ring = RingTrials.changing(Clusters.simulated("ring-atomic"));
      Simulations.assertValid(RingTrials.atomic(trial.on(ring), plan));
    }
  }

  private static void assertInvalid(Trial trial, Function<String, Backend> backends) {
    var modulo = RingTrials.changing(backends.apply("ring-modulo"));
    Simulations.seeds()
        .assertAnomaly(RingTrials.modulo(trial.on(modulo)), "lost-write", NEARLY_ALWAYS);
    var sloppy = RingTrials.sloppy(trial.on(backends.apply("ring-sloppy")));
    Simulations.seeds().assertAnomaly(sloppy, "stale-read", NEARLY_ALWAYS);
    var naive = RingTrials.longWays(trial.on(backends.apply("ring-quorum-naive")));
    Simulations.seeds().assertAnomaly(naive, "stale-read", NEARLY_ALWAYS);
  }

  private static void assertValid(Trial trial, Backend ring, Backend changing) {
    Simulations.assertValid(RingTrials.atomic(trial.on(changing)));
    Simulations.assertValid(RingTrials.longWays(trial.on(ring)));
  }
}
