package dev.ordeal.harness.cluster.processes.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.internal.services.LaunchSteps;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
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

  @Test
  void an_archive_has_no_generated_classes() throws IOException {
    var program = JavaCommand.of(VersionedClassesTest.Main.class).flags("-Dunique=" + data);
    var steps = new RecordedArchive(program, LaunchSteps.PLAIN);
    Path node = data.resolve("first/app");
    Files.write(
        fileOption(steps, node, "-XX:DumpLoadedClassList="),
        List.of(
            "java/util/zip/Adler32",
            "@lambda-form-invoker [SPECIES_RESOLVE]"
                + " java.lang.invoke.BoundMethodHandle$Species_DFJ"));

    steps.ready(node);
    // The first start in another cluster waits for the archive.
    Path archive = fileOption(steps, data.resolve("second/app"), "-XX:SharedArchiveFile=");
    String symbols = Files.readString(archive, StandardCharsets.ISO_8859_1);
    steps.ended(node);
    Files.delete(archive);

    assertThat(List.of("Adler32", "Species_DFJ"))
        .filteredOn(symbols::contains)
        .containsExactly("Adler32");
  }

  private static Path fileOption(RecordedArchive steps, Path node, String prefix) {
    String option = steps.prepare(node, List.of("java", "Main"), Map.of(), null).get(1);
    assertThat(option).startsWith(prefix);
    return Path.of(option.substring(prefix.length()));
  }
}
