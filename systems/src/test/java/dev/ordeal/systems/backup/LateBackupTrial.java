package dev.ordeal.systems.backup;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that Ordeal detects the bugs of {@code backup-later}: its primary replicates
 * asynchronously, so it loses writes, and it keeps serving after it has been replaced.
 */
@Tag("ci")
class LateBackupTrial extends BuggySystemTests {
  LateBackupTrial() {
    super("backup-later", "lost-write", "divergent-replicas");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return BackupTrials.later(trial);
  }
}
