package dev.ordeal.systems.backup;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.ConvictedInEveryWorld;
import java.util.Set;

/** A primary that copies later loses writes, and goes on beside the one that replaced it. */
class LateBackupTrial extends ConvictedInEveryWorld {
  LateBackupTrial() {
    super("backup-later");
  }

  @Override
  protected void convict(Trial trial) {
    BackupTrials.later(trial).run().assertAnomaly(Set.of("lost-write", "divergent-replicas"));
  }
}
