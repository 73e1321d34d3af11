package dev.ordeal.systems.blocks;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the trials of the stores with recovery blocks with many seeds: {@code mvn verify -Ptrials
 * -Dordeal.seeds=200}.
 */
@Tag("long")
@ExtendWith(OrdealExtension.class)
class BlockSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_blocks_apart_are_convicted(Trial trial) {
    var restarts = BlockTrials.restarts(trial.on(Clusters.simulated("blocks-apart")));
    Seeds.configured().assertAnomaly(restarts, "wrong-total", NEARLY_ALWAYS);
  }

  @Test
  void simulated_blocks_apart_are_convicted_of_damage(Trial trial) {
    var damage = BlockTrials.damage(trial.on(Clusters.simulated("blocks-apart")));
    Seeds.configured().assertAnomaly(damage, "thin-air-read", NEARLY_ALWAYS);
  }

  @Test
  void simulated_work_that_is_tried_again_is_convicted(Trial trial) {
    var calm = BlockTrials.calm(trial.on(Clusters.simulated("blocks-retried")));
    Seeds.configured().assertAnomaly(calm, "wrong-total", NEARLY_ALWAYS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocks-together", "blocks-rolled-back"})
  void simulated_sound_ones_are_acquitted(String system, Trial trial) {
    Trial there = trial.on(Clusters.simulatedUnreliable(system));
    Seeds.configured().assertValid(BlockTrials.onDisks(there));
    Seeds.configured().assertValid(BlockTrials.damage(there));
    Seeds.configured().assertValid(BlockTrials.slowly(there));
    Seeds.configured().assertValid(BlockTrials.shortLists(there));
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocks-together", "blocks-rolled-back"})
  void simulated_sound_ones_are_acquitted_under_everything(String system, Trial trial) {
    var world = Clusters.simulatedUnreliable(system);
    Seeds.configured().assertValid(BlockTrials.everything(trial.on(world)));
  }

  @Test
  void blocks_apart_on_processes_are_convicted(Trial trial) {
    var restarts = BlockTrials.restarts(trial.on(Clusters.processes("blocks-apart")));
    Seeds.configured().assertAnomaly(restarts, "wrong-total", NEARLY_ALWAYS);
  }

  @Test
  void work_that_is_tried_again_on_processes_is_convicted(Trial trial) {
    var calm = BlockTrials.calm(trial.on(Clusters.processes("blocks-retried")));
    Seeds.configured().assertAnomaly(calm, "wrong-total", NEARLY_ALWAYS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocks-together", "blocks-rolled-back"})
  void sound_ones_on_processes_are_acquitted(String system, Trial trial) {
    Seeds.configured().assertValid(BlockTrials.crashes(trial.on(Clusters.processes(system))));
  }
}
