package dev.ordeal.systems.storage;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the disk array trials in simulation with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class DiskSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_stripes_are_invalid(Trial trial) {
    Backend backend = Clusters.simulated("storage-striped");
    Simulations.seeds()
        .assertAnomaly(DiskTrials.losses(trial.on(backend)), "lost-write", NEARLY_ALWAYS);
    Simulations.seeds()
        .assertAnomaly(DiskTrials.rot(trial.on(backend)), "thin-air-read", NEARLY_ALWAYS);
  }

  @Test
  void simulated_mirrors_are_valid(Trial trial) {
    Simulations.assertValid(DiskTrials.mirrored(trial.on(unreliable("storage-mirrored"))));
  }

  @Test
  void simulated_parity_is_valid(Trial trial) {
    Simulations.assertValid(DiskTrials.parity(trial.on(unreliable("storage-parity"))));
  }

  @Test
  void simulated_mirrors_are_valid_under_everything(Trial trial) {
    Simulations.assertValid(DiskTrials.everything(trial.on(unreliable("storage-mirrored"))));
  }

  @Test
  void simulated_parity_is_valid_under_everything(Trial trial) {
    Simulations.assertValid(DiskTrials.everything(trial.on(unreliable("storage-parity"))));
  }

  private static Backend unreliable(String system) {
    return Clusters.simulatedUnreliable(system);
  }
}
