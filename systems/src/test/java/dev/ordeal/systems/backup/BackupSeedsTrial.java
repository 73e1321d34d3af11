package dev.ordeal.systems.backup;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import dev.ordeal.systems.replicated.StoreTrials;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the trials of the primary-backup stores in simulation with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class BackupSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_asynchronous_backups_are_invalid(Trial trial) {
    var later = BackupTrials.later(trial.on(Clusters.simulated("backup-later")));
    Simulations.seeds()
        .assertAnomaly(later, Set.of("lost-write", "divergent-replicas"), NEARLY_ALWAYS);
  }

  @Test
  void simulated_views_are_valid(Trial trial) {
    Simulations.assertValid(BackupTrials.views(trial.on(Clusters.simulated("backup-views"))));
  }

  @Test
  void simulated_views_are_valid_under_everything(Trial trial) {
    Simulations.assertValid(
        StoreTrials.everything(trial.on(Clusters.simulatedUnreliable("backup-views"))));
  }

  @Test
  void simulated_views_are_valid_under_leader_turnover(Trial trial) {
    Simulations.assertValid(
        StoreTrials.turnover(trial.on(Clusters.simulatedUnreliable("backup-views"))));
  }

  @Test
  void simulated_views_are_valid_under_continuous_partitions(Trial trial) {
    var farApart = Clusters.unreliable(Clusters.farApart(Clusters.simulated("backup-views")));
    Simulations.assertValid(StoreTrials.shifts(trial.on(farApart)));
  }
}
