package dev.ordeal.systems;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the check of {@link DeterminismTest} for every simulated system. */
@Tag("benchmark")
class DeterminismTrial {
  @Test
  void every_system_has_the_same_history_in_two_jvms(@TempDir Path store) {
    DeterminismTest.assertDeterministic(store, Systems.names(), 10);
  }
}
