package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.ordeal.harness.internal.Command;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the helper JVM that reads the kernel's sockets, from a JVM that has no native access. */
@EnabledOnOs(OS.LINUX)
class KernelTest {
  private static final Duration AMPLE = Duration.ofMinutes(2);
  private static final int READS = 50;

  static final class Reader {
    void main() throws IOException {
      try (var first = SockDiag.open(Platform.current())) {
        helper().destroyForcibly();
        assertThatIOException().isThrownBy(() -> first.read(false)).withMessageEndingWith("ended");
      }
      try (var second = SockDiag.open(Platform.current())) {
        // A terminal sends this signal to each process of a test, which then prints its threads.
        Command.run(AMPLE, List.of("sh", "-c", "kill -QUIT " + helper().pid()));
        for (int read = 0; read < READS; read++) {
          assertThat(second.read(true).isComplete()).isTrue();
        }
      }
      System.out.print(helper().pid());
      // No shutdown hook runs, as after kill -9.
      Runtime.getRuntime().halt(0);
    }

    private static ProcessHandle helper() {
      return ProcessHandle.current().children().findAny().orElseThrow();
    }
  }

  @Test
  void it_prints_no_warning_survives_a_thread_dump_is_replaced_if_killed_and_ends_with_its_parent()
      throws IOException {
    var jvm = new HelperJvm(Reader.class, System.getProperty("java.class.path"), List.of());

    var result = Command.run(AMPLE, jvm.process(List.of(), List.of()).command());

    assertThat(result.text()).containsOnlyDigits();
    long helper = Long.parseLong(result.text());
    Awaitility.await()
        .atMost(AMPLE)
        .until(() -> ProcessHandle.of(helper).flatMap(left -> left.info().command()).isEmpty());
  }
}
