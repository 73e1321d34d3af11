package dev.ordeal.harness.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.Alone;
import dev.ordeal.harness.internal.clock.NeedsFaketime;
import dev.ordeal.harness.internal.disks.Fuse;
import dev.ordeal.results.RunStore;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a trial with disk and clock faults leaves nothing behind when a signal ends it during
 * a fault window. A subclass for each backend lists the resources to check.
 */
@Timeout(300)
@NeedsFaketime
@ExtendWith(Alone.class)
public abstract class KilledTrials {
  /** The folder in which the trial's runs are stored. */
  @TempDir protected Path folder;

  @BeforeEach
  void require() {
    Fuse.required();
  }

  @Test
  void a_killed_trial_leaves_nothing() throws Exception {
    assertNothingIsLeftAfter("KILL");
  }

  @Test
  void a_terminated_trial_leaves_only_its_report() throws Exception {
    assertNothingIsLeftAfter("TERM");

    Path run = RunStore.at(folder.resolve("runs")).find("latest");
    assertThat(run.resolve("verdict.txt")).content().contains("is UNFINISHED", "ordeal recheck");
    assertThat(run.resolve("report.html")).isNotEmptyFile();
    // The nodes ended with the JVM, which is no failure of theirs.
    assertThat(run.resolve("verdict.json")).doesNotExist();
  }

  /** Starts a trial, ends it with this signal, and asserts that all its resources are released. */
  protected abstract void assertNothingIsLeftAfter(String signal) throws Exception;
}
