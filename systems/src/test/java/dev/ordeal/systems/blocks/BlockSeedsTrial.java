package dev.ordeal.systems.blocks;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the trials of the stores with recovery blocks in simulation with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class BlockSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_separately_saved_blocks_are_invalid(Trial trial) {
    var restarts = BlockTrials.restarts(trial.on(Clusters.simulated("blocks-apart")));
    Simulations.seeds().assertAnomaly(restarts, "wrong-total", NEARLY_ALWAYS);
  }

  @Test
  void simulated_separately_saved_blocks_are_invalid_under_corruption(Trial trial) {
    var damage = BlockTrials.damage(trial.on(Clusters.simulated("blocks-apart")));
    Simulations.seeds().assertAnomaly(damage, "thin-air-read", NEARLY_ALWAYS);
  }

  @Test
  void simulated_retries_of_the_same_routine_are_invalid(Trial trial) {
    var faultFree = BlockTrials.faultFree(trial.on(Clusters.simulated("blocks-retried")));
    Simulations.seeds().assertAnomaly(faultFree, "wrong-total", NEARLY_ALWAYS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocks-together", "blocks-rolled-back"})
  void simulated_correct_variants_are_valid(String system, Trial trial) {
    Trial there = trial.on(Clusters.simulatedUnreliable(system));
    Simulations.assertValid(BlockTrials.onDisks(there));
    Simulations.assertValid(BlockTrials.damage(there));
    Simulations.assertValid(BlockTrials.slowly(there));
    Simulations.assertValid(BlockTrials.shortLists(there));
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocks-together", "blocks-rolled-back"})
  void simulated_correct_variants_are_valid_under_everything(String system, Trial trial) {
    var backend = Clusters.simulatedUnreliable(system);
    Simulations.assertValid(BlockTrials.everything(trial.on(backend)));
  }
}
