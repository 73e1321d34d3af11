package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.Samples;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the executable jar that Maven builds by running it with {@code java -jar}. */
class ExecutableJarIT {
  private static final Path JAR = Path.of("target", "ordeal.jar");

  @TempDir private Path temp;

  @Test
  @Tag("ci")
  void a_killed_run_is_listed_and_rechecked_twice_with_the_same_verdict() throws Exception {
    Samples.store(RunStore.at(temp), "lock", History.parse(Samples.VIOLATION));
    assertThat(ordeal("list", "--store", temp.toString()).code()).isZero();
    Output first = ordeal("recheck", "latest", "--store", temp.toString(), "--write");
    assertThat(first.text()).startsWith("lock is INVALID: stale-token-write");
    assertThat(first.code()).isEqualTo(1);
    Output shown = ordeal("show", "lock/latest", "--store", temp.toString());
    assertThat(shown.code()).isEqualTo(1);
    assertThat(first.text()).startsWith(shown.text());
  }

  @Test
  void it_prints_its_version_and_rejects_invalid_arguments() throws Exception {
    assertThat(ordeal("--version").text()).matches("ordeal \\d.*\\R");
    assertThat(ordeal("frobnicate").code()).isEqualTo(3);
  }

  @Test
  @Tag("benchmark")
  void a_million_operations_from_standard_input_fit_into_a_small_heap() throws Exception {
    Path file = temp.resolve("history.edn");
    try (var out = Files.newBufferedWriter(file)) {
      for (int at = 0; at < 1_000_000; at++) {
        String rest = (at % 2 == 0 ? " :f :write" : " :f :read") + " :value [" + at / 2 % 1000;
        for (String type : List.of("invoke", "ok")) {
          out.write("{:process " + at % 100 + " :type :" + type + rest + " " + at / 2 + "]}\n");
        }
      }
    }
    var input = Redirect.from(file.toFile());
    Output result =
        java(
            input,
            "-Xmx256m",
            "-jar",
            "" + JAR,
            "check",
            "-",
            "--model",
            "register-store",
            "--within",
            "10m");
    assertThat(result.text()).startsWith("standard input is VALID: 1000000 operations");
  }

  @Test
  void the_plain_jar_has_no_third_party_classes() throws IOException {
    try (var jar = new JarFile("target/ordeal-results-" + version() + ".jar")) {
      assertThat(jar.stream().map(Object::toString).filter(name -> name.endsWith(".class")))
          .isNotEmpty()
          .allMatch(name -> name.startsWith("dev/ordeal/results/"));
    }
  }

  /** The exact name matters: {@code mvn install} leaves jars of sources and Javadoc beside it. */
  private static String version() throws IOException {
    try (var jar = new JarFile(JAR.toFile())) {
      return jar.getManifest().getMainAttributes().getValue("Implementation-Version");
    }
  }

  private record Output(int code, String text) {}

  private static Output ordeal(String... args) throws Exception {
    var command = new ArrayList<>(List.of("-jar", JAR.toString()));
    command.addAll(List.of(args));
    return java(Redirect.PIPE, command.toArray(String[]::new));
  }

  private static Output java(Redirect input, String... args) throws Exception {
    var command = new ArrayList<>(List.of(args));
    command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
    Process child =
        new ProcessBuilder(command).redirectInput(input).redirectErrorStream(true).start();
    try {
      child.getOutputStream().close();
      String text = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(child.waitFor(30, TimeUnit.SECONDS)).isTrue();
      return new Output(child.exitValue(), text);
    } finally {
      child.destroyForcibly();
    }
  }
}
