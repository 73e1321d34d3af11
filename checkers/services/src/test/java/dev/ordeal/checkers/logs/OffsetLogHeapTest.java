package dev.ordeal.checkers.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.bench.OffsetLogBench;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a history of a million operations and its check fit into a heap of 256 MB. */
@Tag("benchmark")
class OffsetLogHeapTest {
  @ParameterizedTest
  @CsvSource({"1_000_000, ': VALID'", "1_000_000 lossy, ': INVALID {lost-record'"})
  void a_million_operations_get_their_verdict(String arguments, String verdict) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(OffsetLogBench.class.getName());
    command.addAll(List.of(arguments.split(" ")));
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (var out = process.getInputStream()) {
      assertThat(new String(out.readAllBytes(), UTF_8)).contains(verdict);
    } finally {
      process.destroyForcibly();
    }
  }
}
