package dev.ordeal.harness.internal.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class QuickCompilationTest {
  /** Prints whether the directives are present with two users, with one and with none. */
  static final class Main {
    private Main() {}

    public static void main(String[] arguments) throws JMException {
      var first = QuickCompilation.begin();
      var second = QuickCompilation.begin();
      print();
      first.close();
      first.close();
      print();
      second.close();
      print();
    }

    private static void print() throws JMException {
      System.out.print(
          QuickCompilation.command("compilerDirectivesPrint").contains("dev/ordeal") ? "+" : "-");
    }
  }

  @Test
  void an_unknown_setting_is_rejected(@TempDir Path folder) throws Exception {
    assertThat(output("-Dordeal.jit=ful", folder))
        .contains("ordeal.jit must be full or unset, but was ful");
  }

  @ParameterizedTest
  @CsvSource({"-Xmx64m, ++-", "-Dordeal.jit=full, ---", "-XX:-TieredCompilation, ---"})
  void the_directives_last_while_a_list_runs_and_print_nothing(
      String option, String expected, @TempDir Path folder) throws Exception {
    assertThat(output(option, folder)).isEqualTo(expected);
  }

  private static String output(String option, Path folder) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-Djava.io.tmpdir=" + Files.createDirectory(folder.resolve("with space")));
    command.addAll(List.of(option, Main.class.getName()));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    builder.environment().remove("JAVA_TOOL_OPTIONS");

    return new String(builder.start().getInputStream().readAllBytes(), UTF_8);
  }
}
