package dev.ordeal.harness.internal.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that libfaketime does not affect a JVM's timed waits, whatever the clock's offset and rate.
 */
@NeedsFaketime
class FaketimeTest {
  private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** If timed waits returned early, a node with a skewed clock would use a whole CPU core. */
  @ParameterizedTest
  @ValueSource(strings = {"+0 x1", "+3600 x1", "-3600 x1", "+0 x3", "+0 x0.5"})
  void a_timed_wait_blocks_regardless_of_the_clock_offset(String clock, @TempDir Path folder)
      throws Exception {
    var file = Files.writeString(folder.resolve("clock"), clock);
    var builder = new ProcessBuilder(List.of(java(), "-cp", classes(), Waiting.class.getName()));
    builder
        .environment()
        .putAll(Faketime.environment(Faketime.library().toString(), file.toString()));
    var waiting = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    var output = new String(waiting.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(Integer.parseInt(output.strip())).isBetween(1, 100);
  }

  private static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  private static String classes() {
    var source = Waiting.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(source.getPath()).toString();
  }

  /** Parks for a fixed time, and prints how many calls that took. */
  static final class Waiting {
    private Waiting() {}

    public static void main(String[] arguments) {
      long end = System.nanoTime() + WAIT_NANOS;
      int times = 0;
      for (long left = WAIT_NANOS; left > 0; left = end - System.nanoTime()) {
        LockSupport.parkNanos(left);
        times++;
      }
      System.out.println(times);
    }
  }
}
