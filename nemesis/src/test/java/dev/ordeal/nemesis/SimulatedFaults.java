package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Nemesis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Base class for tests of faults on simulated nodes. Gives each test a new {@link World} of five
 * nodes.
 */
abstract class SimulatedFaults {
  static final Set<String> EVERYBODY = Set.copyOf(World.NAMES);

  @TempDir Path folder;
  World world;

  @BeforeEach
  void opens() throws IOException {
    world = new World(folder);
  }

  @AfterEach
  void closes() {
    world.close();
  }

  /** Returns the nemesis of a plan that has only this fault. */
  static Nemesis nemesis(Fault fault) {
    return fault.every(ofSeconds(5)).nemesis();
  }
}
