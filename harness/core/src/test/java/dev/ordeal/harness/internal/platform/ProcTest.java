package dev.ordeal.harness.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ProcTest {
  @Test
  void a_long_command_line_is_read_to_its_end() throws IOException {
    String classPath = "library.jar:".repeat(6_000);
    var process = new ProcessBuilder("sh", "-c", "echo; read line", classPath, "a.Main").start();
    try {
      assertThat(process.getInputStream().read()).as("the shell has started").isNotNegative();
      assertThat(Proc.LOCAL.commandLine(process.toHandle())).endsWith(classPath + " a.Main");
    } finally {
      process.destroyForcibly();
    }
  }
}
