package dev.ordeal.systems.storage;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.CorrectSystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that the erasure-coded {@code storage-parity} survives the loss of a disk and never returns
 * corrupted data.
 */
@Tag("ci")
class ParityDisksTrial extends CorrectSystemTests {
  ParityDisksTrial() {
    super("storage-parity");
  }

  @Override
  protected Trial inSimulation(Trial trial) {
    return DiskTrials.parity(trial).time(ofSeconds(5));
  }
}
