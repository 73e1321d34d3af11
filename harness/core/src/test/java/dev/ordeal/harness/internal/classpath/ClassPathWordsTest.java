package dev.ordeal.harness.internal.classpath;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ClassPathWordsTest {

  @Test
  void a_short_class_path_is_passed_unchanged() {
    assertThat(ClassPathWords.of("a.jar:b", Path.of("/no/cache")))
        .containsExactly("-cp", "a.jar:b");
  }

  @Test
  void a_class_path_longer_than_a_command_may_be_reaches_java_whole(@TempDir Path folder)
      throws IOException {
    var last =
        Files.createDirectory(
            folder.resolve(OS.WINDOWS.isCurrentOs() ? "über uns" : "über \"uns\" \\ da"));
    var text = new StringBuilder();
    for (int i = 0; i < 2_000; i++) {
      text.append("/m2/repository/a/library/of/some/length/")
          .append(i)
          .append(".jar" + File.pathSeparator);
    }
    FolderJar.write(home(), Files.newOutputStream(last.resolve("this.jar")));
    text.append(ClassPathEntries.join(ClassPathEntries.of(last + File.separator + "*")));
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
    command.addAll(ClassPathWords.of(text.toString(), folder));
    command.add(Hello.class.getName());
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .isEqualToNormalizingNewlines("hello\n");
  }

  private static Path home() {
    return OwnClassPath.home(null, Hello.class.getName()).orElseThrow();
  }

  /** A main class that shows whether the class path works. */
  static final class Hello {

    private Hello() {}

    public static void main(String[] args) {
      System.out.println("hello");
    }
  }
}
