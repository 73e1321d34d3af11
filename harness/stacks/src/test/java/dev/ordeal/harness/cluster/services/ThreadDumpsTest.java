package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.internal.diagnosis.Diagnostics;
import dev.ordeal.harness.internal.supervision.JvmThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class ThreadDumpsTest {
  @Test
  void only_a_jvm_that_handles_the_signal_is_dumped(@TempDir Path folder) throws IOException {
    var other = Service.process("other", "sleep", "600").withoutPort();
    var reduced = Callers.process("reduced").environment("JAVA_TOOL_OPTIONS", "-Xrs");
    assertOnlyAppIsDumped(Stack.of(Callers.process("app"), other, reduced), folder);
  }

  static void assertOnlyAppIsDumped(Stack stack, Path folder) throws IOException {
    try (var cluster = Callers.open(stack, folder);
        var diagnostics = Diagnostics.begin(cluster, Optional.of(folder))) {
      var jvms = cluster.capability(JvmThreads.Finder.class).orElseThrow();
      Callers.request(cluster, "app", "retire");
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> !jvms.of("app").orElseThrow().names().contains("worker"));

      assertThat(diagnostics.dumpThreads()).isEmpty();

      var processes = cluster.capability(Processes.class).orElseThrow();
      assertThat(cluster.nodes()).allMatch(processes::alive);
    }
    assertThat(folder.resolve("app.threads.txt")).content().contains("Caller.serve(Caller.java");
    assertThat(folder.resolve("threads.json"))
        .content()
        .contains("\"worker\"")
        .doesNotContain("other", "reduced");
    assertThat(folder.resolve("app.times")).isNotEmptyFile();
  }
}
