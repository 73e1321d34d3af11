package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.Command;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts JVMs in which JNA cannot load. */
@EnabledOnOs(OS.LINUX)
class JnaTest {
  /** Measures twice, because a broken class fails differently the second time. */
  static final class Measurement {
    public static void main(String[] args) {
      for (int run = 0; run < 2; run++) {
        try (var strays =
            new Strays(new OwnPorts(), new TestCalls(any -> false), Platform.current())) {
          strays.add(new OwnPorts().sample());
          strays.poll();
          System.out.println(
              strays.sawNoDirectUse("db", false) + " " + strays.to("db", false).unmeasured());
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"false, is not on the test's class path", "true, UnsatisfiedLinkError"})
  void the_tcp_table_takes_over_and_the_reason_is_reported(boolean hasJar, String reason)
      throws IOException {
    var classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> hasJar || !new File(entry).getName().startsWith("jna-"))
            .collect(Collectors.joining(File.pathSeparator));
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var result =
        Command.run(
            Duration.ofMinutes(2),
            List.of(java, "-Djna.noclasspath=true", "-cp", classPath, Measurement.class.getName()));

    assertThat(result.output().lines())
        .as(result.text())
        .hasSize(2)
        .allMatch(line -> line.startsWith("true ") && line.contains(reason));
  }
}
