package dev.ordeal.systems.demo;

import dev.ordeal.harness.Trial;
import dev.ordeal.testing.Imitation;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs two of the core trials, as processes, on the imitation of macOS. */
@Tag("ci")
class CoreOnMacOsIT {
  @Test
  void a_bug_is_found_and_a_correct_system_passes(@TempDir Path folder)
      throws IOException, InterruptedException {
    String parameters = "(" + Trial.class.getName() + ")";

    Imitation.MACOS.assertPass(
        folder, CoreTrial.class, "buggy_lock" + parameters, "correct_ring" + parameters);
  }
}
