package dev.ordeal.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.console.ConsoleLauncher;

/** A platform that Linux imitates for the tests that a child JVM runs. */
public enum Imitation {
  /** Ordeal's macOS branches, without root, procfs and the network tools of Linux. */
  MACOS,
  /** Linux without Perl. */
  NO_PERL;

  private static final Duration LIMIT = Duration.ofMinutes(20);
  private static final Pattern SKIPPED = Pattern.compile("[1-9]\\d* \\w+ (skipped|aborted) +]");

  /**
   * Asserts that tests pass on this platform, and that none is skipped.
   *
   * @param folder an empty folder for the imitation
   * @param methods the names of the methods, with the types of their parameters
   */
  public void assertPass(Path folder, Class<?> tests, String... methods)
      throws IOException, InterruptedException {
    assumeTrue(
        System.getProperty("os.name").equals("Linux")
            && System.getProperty("user.name").equals("root"),
        "an imitation needs Linux and root");
    var command = new ArrayList<>(java(folder.resolve("jdk")));
    command.addAll(
        List.of(
            ConsoleLauncher.class.getName(),
            "execute",
            "--disable-ansi-colors",
            "--fail-if-no-tests"));
    Stream.of(methods)
        .forEach(name -> command.add("--select-method=" + tests.getName() + "#" + name));
    Path log = folder.resolve("log");
    var process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      process.waitFor(LIMIT);
    } finally {
      process.destroyForcibly();
    }
    String output = Files.readString(log);
    assertEquals(0, process.waitFor(), output);
    assertFalse(SKIPPED.matcher(output).find(), output);
  }

  private List<String> java(Path jdk) {
    String root = System.getProperty("tests.root");
    return List.of(
        root + "/testing/support/src/main/imitation/run",
        name(),
        System.getProperty("java.home"),
        jdk.toString(),
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-Dordeal.seed=" + System.getProperty("ordeal.seed"),
        "-Dordeal.results=" + System.getProperty("ordeal.results"),
        // Off Linux, containers need a base image from a registry.
        "-Dordeal.containers=off",
        "-cp",
        System.getProperty("java.class.path"));
  }
}
