package dev.ordeal.systems.backup;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that {@code backup-views}, which uses numbered views and synchronous replication, stays
 * linearizable under overlapping faults.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class ViewedBackupTrial {
  private static final String SYSTEM = "backup-views";

  @Test
  void simulated(Trial trial) {
    BackupTrials.views(trial.on(Clusters.simulated(SYSTEM))).run().assertValid();
  }
}
