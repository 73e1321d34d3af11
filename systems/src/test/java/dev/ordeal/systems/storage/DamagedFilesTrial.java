package dev.ordeal.systems.storage;

import static dev.ordeal.systems.storage.DamagedDisksTrial.WRONG_DATA;
import static dev.ordeal.systems.storage.DamagedDisksTrial.damage;
import static dev.ordeal.systems.storage.DamagedDisksTrial.list;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.internal.events.FailedStart;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.results.StoredRun;
import dev.ordeal.systems.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the disk arrays as processes, each of which keeps all its records in one log file. */
@Tag("long")
@ExtendWith(OrdealExtension.class)
class DamagedFilesTrial {
  @Test
  void the_verified_array_starts_and_repairs_each_damage(Trial trial) throws IOException {
    Run run = list(trial, Clusters.processes("storage-verified"), "*: damage *").assertValid();

    assertThat(damage(run, Status.PASSED)).hasSize(4);
    var sessions = run.directory().resolve("sessions");
    try (var folders = Files.list(sessions)) {
      assertThat(folders)
          .isNotEmpty()
          .allSatisfy(one -> assertThat(FailedStart.in(StoredRun.open(one).history())).isEmpty());
    }
  }

  @Test
  void the_list_finds_that_an_older_log_loses_writes(Trial trial) {
    list(trial, Clusters.processes("storage-mirrored"), "*: damage * by an older version")
        .assertAnomaly(WRONG_DATA);
  }
}
