package dev.ordeal.systems.storage;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal detects the bugs of {@code storage-striped}: without redundancy it loses data
 * with a single disk, and it returns corrupted data.
 */
@Tag("ci")
class StripedDisksTrial extends BuggySystemTests {
  private static final String SYSTEM = "storage-striped";

  StripedDisksTrial() {
    super(SYSTEM, "lost-write");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return DiskTrials.losses(trial);
  }

  @Test
  void simulated_flipped_bytes_are_read_as_data(Trial trial) {
    DiskTrials.rot(trial.on(Clusters.simulated(SYSTEM))).run().assertAnomaly("thin-air-read");
  }
}
