package dev.ordeal.systems.storage;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.CorrectSystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that {@code storage-mirrored} survives the loss of a disk and never returns corrupted data.
 */
@Tag("ci")
class MirroredDisksTrial extends CorrectSystemTests {
  MirroredDisksTrial() {
    super("storage-mirrored");
  }

  @Override
  protected Trial inSimulation(Trial trial) {
    return DiskTrials.mirrored(trial).time(ofSeconds(5));
  }
}
