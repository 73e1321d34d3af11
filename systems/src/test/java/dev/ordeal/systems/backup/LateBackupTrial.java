package dev.ordeal.systems.backup;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.ConvictedInEveryWorld;
import java.util.Set;

/**
 * Tests that Ordeal detects the bugs of {@code backup-later}: its primary replicates
 * asynchronously, so it loses writes, and it keeps serving after it has been replaced.
 */
class LateBackupTrial extends ConvictedInEveryWorld {
  LateBackupTrial() {
    super("backup-later");
  }

  @Override
  protected void convict(Trial trial) {
    BackupTrials.later(trial).run().assertAnomaly(Set.of("lost-write", "divergent-replicas"));
  }
}
