package dev.ordeal.harness.internal.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the libfaketime clock file contains no decimal points. In a locale with decimal
 * commas, the C library would stop parsing a number at the point.
 */
class ClockFileTest {
  @TempDir private Path folder;

  @Test
  @DisabledOnOs(
      value = OS.WINDOWS,
      disabledReason = "libfaketime reads this file, which has POSIX permissions")
  void fractions_are_written_so_that_any_locale_reads_them() {
    var file = folder.resolve("faketime");
    var clock = new ClockFile(file);
    assertThat(file).hasContent("+0 x1");
    clock.startedAt(Instant.EPOCH);
    clock.skews().bump(Duration.ofMillis(-1_500));
    assertThat(file).hasContent("-1500000000e-9 x1000000000e-9");
    clock.skews().rate(1.25, 0);
    assertThat(file).hasContent("-1500000000e-9 x1250000000e-9");
    clock.skews().clear();
    assertThat(file).hasContent("+0 x1");
  }
}
