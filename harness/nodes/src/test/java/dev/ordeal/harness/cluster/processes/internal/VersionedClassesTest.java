package dev.ordeal.harness.cluster.processes.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VersionedClassesTest {
  @TempDir private Path folder;

  /** The main class of a multi-release jar. */
  public static final class Main {
    private Main() {}

    public static void main(String[] args) {
      System.out.println(args.length);
    }
  }

  private static final String MAIN = Main.class.getName().replace('.', '/');

  private String jar(String prefix) throws IOException {
    var manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Multi-Release", "true");
    Path file = folder.resolve("app.jar");
    try (var out = new JarOutputStream(Files.newOutputStream(file), manifest);
        var bytes = Main.class.getResourceAsStream("/" + MAIN + ".class")) {
      out.putNextEntry(new JarEntry("lib/Other.class"));
      out.putNextEntry(new JarEntry(prefix + MAIN + ".class"));
      bytes.transferTo(out);
    }
    return file.toString();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_class_without_a_base_version_stays_out_of_archives(boolean isVersioned) throws Exception {
    String jar = jar(isVersioned ? "META-INF/versions/11/" : "");
    var list =
        List.of(
            "java/lang/Object id: 0",
            MAIN + " id: 1",
            "lib/Other",
            "@lambda-proxy lib/Other run ()V");
    JavaTool.run(folder, List.of(VersionedClasses.LOGGING, "-cp", jar, Main.class.getName()));

    var versioned = new VersionedClasses(jar);

    assertThat(versioned.removedFrom(list)).isEqualTo(isVersioned ? list.subList(0, 1) : list);
    if (isVersioned) {
      assertThatThrownBy(() -> versioned.requireNoneLoaded(folder))
          .hasMessageContaining(Main.class.getName());
    } else {
      versioned.requireNoneLoaded(folder);
    }
  }
}
