package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests this operating system's launcher in {@code bin}, in directories with spaces. */
@Tag("ci")
class LauncherIT {
  private static final String NAME = OS.WINDOWS.isCurrentOs() ? "ordeal.cmd" : "ordeal";
  private static final Path JAR = Path.of("target", "ordeal.jar");
  private static final int CANNOT_START = 127;

  @TempDir private Path temp;
  private Path root;
  private Path launcher;
  private final Map<String, String> environment = new HashMap<>();

  private record Result(int code, String output) {}

  @BeforeEach
  void copyLauncher() throws IOException {
    root = temp.resolve("my ordeal");
    launcher = copy(Path.of("..", "bin", NAME), root.resolve("bin").resolve(NAME));
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    environment.put("XDG_CACHE_HOME", temp.resolve("my cache").toString());
  }

  @Test
  void passes_arguments_and_the_exit_code_in_a_checkout() throws Exception {
    copy(Path.of("pom.xml"), root.resolve("results/pom.xml"));
    copy(JAR, root.resolve("results/target/ordeal.jar"));
    Files.writeString(
        temp.resolve("my history.edn"),
        """
        {:process 0, :type :invoke, :f :read, :value nil}
        {:process 0, :type :ok, :f :read, :value 1}
        """);
    var result = run(launcher, "check", "my history.edn", "--model", "register");
    assertThat(result.output()).contains("INVALID");
    assertThat(result.code()).isEqualTo(1);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void the_first_check_stores_an_archive_that_works_with_any_collector() throws Exception {
    // Java 17 archives no classes of a jar whose path has a space.
    Path plain = copy(launcher, temp.resolve("plain").resolve(NAME));
    copy(JAR, plain.resolveSibling("ordeal.jar"));
    run(plain, "check", "--help");
    environment.put("JAVA_OPTS", "-Xshare:on -XX:+UseParallelGC -Xlog:class+load");
    assertThat(run(plain, "--version").output().lines().filter(line -> line.contains("cli.Main ")))
        .anyMatch(line -> line.endsWith("source: shared objects file"));

    // Another content of the same size and time: the first entry's local header gets another time.
    Path jar = plain.resolveSibling("ordeal.jar");
    var time = Files.getLastModifiedTime(jar);
    byte[] bytes = Files.readAllBytes(jar);
    bytes[10] ^= 1;
    Files.setLastModifiedTime(Files.write(jar, bytes), time);
    environment.put("JAVA_OPTS", "-Xlog:class+load");
    assertThat(run(plain, "--version").output().lines().filter(line -> line.contains("cli.Main ")))
        .anyMatch(line -> line.endsWith("ordeal.jar"));
  }

  @Test
  void finds_a_released_jar_through_a_chain_of_links() throws Exception {
    copy(JAR, launcher.resolveSibling("ordeal-results-1.2.3-cli.jar"));
    Path relative = link(temp.resolve("first link"), temp.relativize(launcher.getParent()));
    Path absolute = link(temp.resolve("second link"), relative.getParent());
    assertThat(run(absolute, "--version").output()).matches("ordeal \\d.*\\R");
  }

  @Test
  void passes_java_opts_to_the_jvm() throws Exception {
    copy(JAR, launcher.resolveSibling("ordeal.jar"));
    environment.put("JAVA_OPTS", "-Xmx64m -XX:+PrintCommandLineFlags");
    assertThat(run(launcher, "--version").output()).contains("MaxHeapSize=67108864", "ordeal ");
  }

  @Test
  void a_jvm_that_cannot_start_does_not_look_like_a_violation() throws Exception {
    copy(JAR, launcher.resolveSibling("ordeal.jar"));
    environment.put("JAVA_OPTS", "-Xmx1k");
    assertCannotStart("did not start", "JAVA_OPTS");
  }

  @Test
  void names_the_build_command_if_the_jar_is_not_built() throws Exception {
    copy(Path.of("pom.xml"), root.resolve("results/pom.xml"));
    assertCannotStart("is not built", "mvn -q package");
  }

  @Test
  void rejects_a_directory_with_no_released_jar_or_several() throws Exception {
    assertCannotStart("Put the jar beside this script");
    Files.createFile(launcher.resolveSibling("ordeal-results-1.9-cli.jar"));
    Files.createFile(launcher.resolveSibling("ordeal-results-1.10-cli.jar"));
    assertCannotStart("Keep only one");
  }

  @Test
  void rejects_a_java_home_without_java() throws Exception {
    Files.createFile(launcher.resolveSibling("ordeal.jar"));
    environment.put("JAVA_HOME", root.toString());
    assertCannotStart("JAVA_HOME is", root.toString());
  }

  private void assertCannotStart(String... message) throws Exception {
    var result = run(launcher, "--version");
    assertThat(result.output()).contains(message);
    assertThat(result.code()).isEqualTo(CANNOT_START);
  }

  /**
   * Creates a link in a new directory to the launcher in a sibling directory, or an absolute one.
   */
  private static Path link(Path directory, Path target) throws IOException {
    Path link = Files.createDirectories(directory).resolve(NAME);
    try {
      return Files.createSymbolicLink(link, Path.of("..").resolve(target).resolve(NAME));
    } catch (FileSystemException denied) {
      return abort("needs symbolic links; on Windows, turn on Developer Mode: " + denied);
    }
  }

  private static Path copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    return Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
  }

  private Result run(Path program, String... arguments) throws Exception {
    var command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(arguments));
    Path output = temp.resolve("output.txt");
    var builder = new ProcessBuilder(command).directory(temp.toFile());
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("%s ends", command).isTrue();
      return new Result(process.exitValue(), Files.readString(output));
    } finally {
      process.destroyForcibly();
    }
  }
}
