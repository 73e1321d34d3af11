package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.internal.classpath.FolderJar;
import dev.ordeal.harness.internal.containers.images.JavaImageBuilder;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.loader.launch.JarLauncher;
import org.xerial.snappy.Snappy;

/** Runs an application in each of the forms in which it may be built. */
@Tag("ci")
class ApplicationIT {
  private static final List<Path> LIBRARIES =
      Stream.of(Zstd.class, Snappy.class, LZ4Factory.class).map(JavaImageBuilder::source).toList();

  @TempDir private Path folder;

  @Test
  @NeedsEngine
  void a_spring_boot_jar_with_jni_libraries_runs_as_a_process_and_in_a_container()
      throws IOException {
    assertRuns(
        Service.java("process", bootJar()), container(JavaImage.jar(folder.resolve("boot.jar"))));
  }

  @Test
  @NeedsEngine
  void a_jar_runs_with_the_libraries_and_folders_that_its_manifest_names() throws IOException {
    Path lib = Files.createDirectories(folder.resolve("lib"));
    var entries = new ArrayList<>(List.of("classes/"));
    for (Path library : LIBRARIES) {
      entries.add(
          "../lib/" + Files.copy(library, lib.resolve(library.getFileName())).getFileName());
    }
    copyClasses(folder.resolve("bin/classes"));
    Path jar =
        jar(
            "bin/thin.jar",
            "Main-Class: " + NativeCaller.class.getName(),
            "Class-Path: " + String.join("\n  ", entries));

    assertRuns(Service.java("process", jar), container(JavaImage.jar(jar)));
  }

  @Test
  @NeedsEngine
  void a_main_class_runs_in_a_container_with_its_class_path() throws IOException {
    var image = JavaImage.of(NativeCaller.class).without("h2");

    assertThat(image.classPath())
        .noneMatch(entry -> entry.getFileName().toString().startsWith("h2-"));
    assertRuns(container(image));
  }

  @Test
  void a_jar_that_cannot_run_is_rejected_with_a_fix() throws IOException {
    Path plain = jar("plain.jar");
    Path text = Files.writeString(folder.resolve("text.jar"), "text");

    assertThatThrownBy(() -> Service.java("app", folder.resolve("absent.jar")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("there is no jar", "absent.jar", "mvn verify");
    assertThatThrownBy(() -> JavaImage.jar(plain)).hasMessageContaining("has no Main-Class");
    assertThatThrownBy(() -> JavaImage.jar(text)).hasMessageContaining("is not a readable jar");
  }

  private static Service container(JavaImage image) {
    return Service.container("container", image).port(8080);
  }

  private void assertRuns(Service... services) throws IOException {
    var all =
        Stream.of(services)
            .map(one -> one.arguments("${name}", "${host}", "${port}"))
            .toArray(Service[]::new);
    try (var cluster = Callers.open(Stack.of(all[0], all), folder)) {
      for (Service service : all) {
        assertThat(Callers.request(cluster, service.name(), "name")).isEqualTo(service.name());
      }
    }
  }

  /** Lays the jar out as Spring Boot's build plugins do. Nested jars must not be compressed. */
  private Path bootJar() throws IOException {
    Path jar = Files.copy(JavaImageBuilder.source(JarLauncher.class), folder.resolve("boot.jar"));
    try (var zip = FileSystems.newFileSystem(jar, Map.of("noCompression", "true"))) {
      Files.writeString(
          zip.getPath("META-INF/MANIFEST.MF"),
          manifest(
              "Main-Class: " + JarLauncher.class.getName(),
              "Start-Class: " + NativeCaller.class.getName()));
      copyClasses(zip.getPath("BOOT-INF/classes"));
      Path lib = Files.createDirectories(zip.getPath("BOOT-INF/lib"));
      for (Path library : LIBRARIES) {
        Files.copy(library, lib.resolve(library.getFileName().toString()));
      }
    }
    return jar;
  }

  private Path jar(String name, String... attributes) throws IOException {
    Path content = Files.createTempDirectory(folder, "jar");
    Files.writeString(
        Files.createDirectory(content.resolve("META-INF")).resolve("MANIFEST.MF"),
        manifest(attributes));
    FolderJar.write(content, Files.newOutputStream(folder.resolve(name)));
    return folder.resolve(name);
  }

  private static String manifest(String... attributes) {
    return "Manifest-Version: 1.0\n" + String.join("\n", attributes) + "\n";
  }

  private static void copyClasses(Path root) throws IOException {
    Path target =
        Files.createDirectories(root.resolve(Caller.class.getPackageName().replace('.', '/')));
    for (Class<?> type : List.of(Caller.class, NativeCaller.class)) {
      String name = type.getSimpleName() + ".class";
      try (var bytes = type.getResourceAsStream(name)) {
        Files.copy(bytes, target.resolve(name));
      }
    }
  }
}
