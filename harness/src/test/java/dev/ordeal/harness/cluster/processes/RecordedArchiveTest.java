package dev.ordeal.harness.cluster.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.services.LaunchSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedArchiveTest {
  @TempDir private Path data;

  @Test
  void a_program_whose_jvm_crashed_on_an_archive_runs_without_one() throws IOException {
    var program = JavaCommand.of(VersionedClassesTest.Main.class).flags("-Dunique=" + data);
    var command = List.of("java", "Main");
    assertThat(
            new RecordedArchive(program, LaunchSteps.PLAIN).prepare(data, command, Map.of(), null))
        .anyMatch(word -> word.startsWith("-XX:DumpLoadedClassList"));

    Files.writeString(data.resolve("hs_err_pid1.log"), "V  SystemDictionary::load_shared_class");
    for (Path folder : List.of(data, data.resolve("another-node"))) {
      assertThat(
              new RecordedArchive(program, LaunchSteps.PLAIN)
                  .prepare(folder, command, Map.of(), null))
          .isEqualTo(command);
    }
  }
}
