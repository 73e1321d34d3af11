package dev.ordeal.systems.election;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the leader election trials in simulation with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class ElectionSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;
  private static final String GREATEST = "election-greatest";
  private static final String TERMS = "election-terms";

  @Test
  void simulated_bully_elections_are_invalid(Trial trial) {
    assertInvalid(trial.on(Clusters.simulated(GREATEST)));
  }

  @Test
  void simulated_elections_with_terms_are_valid(Trial trial) {
    Simulations.assertValid(ElectionTrials.terms(trial.on(Clusters.simulated(TERMS))));
  }

  @Test
  void simulated_elections_with_terms_are_valid_under_everything(Trial trial) {
    Simulations.assertValid(ElectionTrials.everything(trial.on(Clusters.simulated(TERMS))));
  }

  @Test
  void simulated_elections_with_terms_are_valid_under_shifting_partitions(Trial trial) {
    var apart = Clusters.unreliable(Clusters.farApart(Clusters.simulated(TERMS)));
    Simulations.assertValid(ElectionTrials.shifts(trial.on(apart)));
  }

  private static void assertInvalid(Trial trial) {
    Simulations.seeds().assertAnomaly(ElectionTrials.greatest(trial), "split-brain", NEARLY_ALWAYS);
  }
}
