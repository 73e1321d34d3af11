package dev.ordeal.harness.cluster.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.processes.internal.ClassPath;
import dev.ordeal.harness.cluster.processes.internal.RecordedArchive;
import dev.ordeal.harness.internal.services.LaunchSteps;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a cache notices a jar that was rebuilt with the same size and time. */
class RebuiltProgramTest {
  private static final FileTime TIME = FileTime.fromMillis(1_700_000_000_000L);

  @TempDir private Path folder;

  @Test
  void a_rebuilt_jar_gets_another_cache_folder() throws IOException {
    Path jar = build("app.jar", "Main-Class: Main\nVersion: 1\n");
    var steps = new RecordedArchive(JavaCommand.jar(jar), LaunchSteps.PLAIN);
    Path first = cacheFolder(steps, "first");
    assertThat(cacheFolder(steps, "unchanged")).isEqualTo(first);

    long size = Files.size(jar);
    assertThat(build("app.jar", "Main-Class: Main\nVersion: 2\n")).hasSize(size);
    assertThat(cacheFolder(steps, "rebuilt")).isNotEqualTo(first);
  }

  @Test
  void a_library_in_the_manifest_counts() throws IOException {
    assertNoticesLibrary(List.of(), build("app.jar", "Class-Path: lib.jar\n").toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"-p ", "--module-path ", "--module-path=", "-Xbootclasspath/a:"})
  void a_library_in_an_option_counts(String option) throws IOException {
    String library = folder.resolve("lib.jar").toString();
    assertNoticesLibrary(
        option.endsWith(" ") ? List.of(option.strip(), library) : List.of(option + library), "");
  }

  private void assertNoticesLibrary(List<String> flags, String classPath) throws IOException {
    build("lib.jar", "Version: 1\n");
    String first = ClassPath.fingerprint("Main", flags, classPath);
    build("lib.jar", "Version: 2\n");
    assertThat(ClassPath.fingerprint("Main", flags, classPath)).isNotEqualTo(first);
  }

  private Path cacheFolder(RecordedArchive steps, String node) {
    String option = steps.prepare(folder.resolve(node), List.of("java"), Map.of(), null).get(1);
    return Path.of(option.substring("-XX:DumpLoadedClassList=".length())).getParent();
  }

  private Path build(String name, String manifest) throws IOException {
    Path jar = folder.resolve(name);
    try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.setLevel(Deflater.NO_COMPRESSION);
      var entry = new ZipEntry("META-INF/MANIFEST.MF");
      entry.setTime(TIME.toMillis());
      out.putNextEntry(entry);
      out.write(("Manifest-Version: 1.0\n" + manifest).getBytes(StandardCharsets.UTF_8));
    }
    return Files.setLastModifiedTime(jar, TIME);
  }
}
