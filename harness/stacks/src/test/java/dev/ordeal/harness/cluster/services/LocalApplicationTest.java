package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.StandardStreams;
import dev.ordeal.harness.internal.diagnosis.Diagnostics;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests applications that live in the test's JVM or in its working directory. */
@Isolated
@EnabledOnOs(OS.LINUX)
class LocalApplicationTest {
  @TempDir private Path folder;

  @Test
  void the_output_of_an_application_in_this_jvm_is_its_log() throws IOException {
    PrintStream console = System.out;
    try (var app = new Caller("app", "127.0.0.1", 0);
        var cluster = Callers.open(Stack.of(Service.running("app", app::address)), folder)) {
      System.out.println("to out on " + cluster.nodes());
      System.err.println("to err");
      assertThat(StandardStreams.out()).isSameAs(console);
    }

    assertThat(System.out).isSameAs(console);
    assertThat(folder.resolve("app.log")).content().contains("to out on [app]", "to err");
  }

  @Test
  void its_threads_are_stored_but_prove_no_hang() throws IOException {
    try (var app = new Caller("app", "127.0.0.1", 0);
        var cluster = Callers.open(Stack.of(Service.running("app", app::address)), folder);
        var diagnostics = Diagnostics.begin(cluster, Optional.of(folder))) {
      assertThat(Callers.request(cluster, "app", "name")).isEqualTo("app");

      assertThat(diagnostics.dumpThreads()).isEmpty();
      assertThat(diagnostics.takeDumps().blocked("app")).isEmpty();
    }

    assertThat(folder.resolve("app.threads.txt"))
        .content()
        .contains("\tat " + Caller.class.getName())
        .doesNotContain("toxiproxy");
  }

  @Test
  void a_relative_program_is_found_in_the_working_directory() throws IOException {
    Path script = Files.createTempFile(Path.of("target"), "worker", ".sh");
    try {
      Files.writeString(script, "#!/bin/sh\necho working\nexec sleep 60\n");
      assertThat(script.toFile().setExecutable(true)).isTrue();
      var worker =
          Service.process("worker", script.toString()).withoutPort().readyWhenLogged("working");

      try (var app = new Caller("app", "127.0.0.1", 0)) {
        Callers.open(Stack.of(Service.running("app", app::address), worker), folder).close();
      }

      assertThat(folder.resolve("worker.log")).content().contains("working");
    } finally {
      Files.delete(script);
    }
  }
}
