package dev.ordeal.harness.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class CommandTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @Test
  void a_program_may_fill_both_pipes_and_read_its_input_to_the_end() throws IOException {
    var script = "cat; head -c 300000 /dev/zero >&2; head -c 200000 /dev/zero; exit 3";

    var result = Command.run(LONG, List.of("sh", "-c", script));

    assertThat(List.of(result.exitCode(), result.output().length(), result.errors().length()))
        .containsExactly(3, 200_000, 300_000);
  }

  @Test
  void an_interrupt_is_kept_but_does_not_end_the_wait() throws IOException {
    Thread.currentThread().interrupt();
    var result = Command.run(LONG, List.of("echo", "done"));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(result.text()).isEqualTo("done");
  }

  @Test
  void a_program_that_hangs_is_killed_with_its_children(@TempDir Path folder) {
    String mark = folder.resolve(UUID.randomUUID().toString()).toString();
    var hanging = List.of("sh", "-c", "sh -c 'sleep 100; :' \"$0\"; :", mark);

    assertThatThrownBy(() -> Command.run(Duration.ofSeconds(1), hanging))
        .isInstanceOf(Command.TimedOut.class)
        .hasMessage("sh did not finish within 1 s");
    Awaitility.await()
        .atMost(LONG)
        .until(() ->
            ProcessHandle.allProcesses()
                .noneMatch(one -> one.info().commandLine().orElse("").contains(mark)));
  }
}
