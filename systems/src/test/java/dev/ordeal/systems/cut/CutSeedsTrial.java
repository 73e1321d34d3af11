package dev.ordeal.systems.cut;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the trials of the multi-branch banks (distributed snapshots) in simulation with several
 * seeds.
 */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class CutSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_uncoordinated_checkpoints_are_invalid(Trial trial) {
    var parts = CutTrials.slowLinks(trial.on(Clusters.simulated("checkpoint-parts")));
    Simulations.seeds().assertAnomaly(parts, "read-skew", NEARLY_ALWAYS);
  }

  @Test
  void simulated_cuts_are_valid(Trial trial) {
    var backend = Clusters.simulatedUnreliable("checkpoint-cut");
    Simulations.assertValid(CutTrials.powerLosses(trial.on(backend)));
  }

  @Test
  void simulated_cuts_are_valid_under_frequent_power_loss(Trial trial) {
    var backend = Clusters.simulatedUnreliable("checkpoint-cut");
    Simulations.assertValid(CutTrials.losses(trial.on(backend)));
  }
}
