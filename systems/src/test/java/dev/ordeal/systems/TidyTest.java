package dev.ordeal.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the project's style rules that can be checked automatically, such as line width and banned
 * calls.
 */
class TidyTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final int LINE_COLUMNS_MAX = 100;

  /** Text that is banned in main sources, mapped to the alternative. */
  private static final Map<String, String> BANNED =
      Map.of(
          "Thread.sleep(", "wait on a condition; in a printer loop, TimeUnit",
          "System.currentTimeMillis(", "take the time from the trial's clock",
          "new Random()", "take a seed",
          "ThreadLocalRandom", "take a seed",
          "TODO", "write an issue",
          "FIXME", "write an issue");

  /** Files that are exempt from the ban, mapped to the reason. */
  private static final Map<String, String> EXCEPTIONS =
      Map.of(
          "PortBlocks.java", "two JVMs with one seed must not fight for one port",
          "Sampler.java", "samples the calls of a real node, whose timing no seed repeats",
          "SkewedClock.java", "is the wall clock of a real node",
          "TestRecorder.java", "times the build's tests across JVMs, outside any trial",
          "Reaper.java", "a last resort against hanging, in a process that nobody waits for");

  private static final Pattern PLATFORM_CHECK =
      Pattern.compile("\"(os\\.name|os\\.arch|user\\.name|PATH)\"|\"/proc\\b|separatorChar [=!]=");

  /** Files that may ask for the platform themselves, mapped to the reason. */
  private static final Map<String, String> PLATFORM_EXCEPTIONS =
      Map.of(
          "ListeningPort.java",
          "the Toxiproxy server depends on nothing of Ordeal",
          "Environment.java",
          "records the platform in a run, and decides nothing",
          "ShellSyntax.java",
          "the module results cannot depend on the harness",
          "NamespaceKeeper.java",
          "passes the platform's PATH to a shell",
          "OpenFile.java",
          "the agent cannot depend on the harness",
          "Children.java",
          "the agent cannot depend on the harness",
          "ContainerClocks.java",
          "names a path in a container");

  @Test
  void lines_fit_the_formatter() throws IOException {
    var offences = new ArrayList<String>();
    for (Path file : sources("")) {
      List<String> lines = Files.readAllLines(file);
      for (int i = 0; i < lines.size(); i++) {
        if (lines.get(i).length() > LINE_COLUMNS_MAX && !lines.get(i).startsWith("import ")) {
          offences.add(file + ":" + (i + 1) + " is too long: run mvn spotless:apply");
        }
      }
    }
    assertThat(offences).isEmpty();
  }

  @Test
  void main_sources_contain_no_banned_text() throws IOException {
    var offences = new ArrayList<String>();
    for (Path file : sources("src/main/java")) {
      String text = Files.readString(file);
      BANNED.forEach((banned, instead) -> {
        boolean allowed = EXCEPTIONS.containsKey(file.getFileName().toString());
        if (text.contains(banned) && !allowed) {
          offences.add(file + " says " + banned + ": " + instead);
        }
      });
    }
    assertThat(offences).isEmpty();
  }

  @Test
  void only_the_platform_package_detects_the_platform() throws IOException {
    var offences = new ArrayList<String>();
    for (Path file : sources("src/main/java")) {
      boolean isExempt =
          file.getParent().endsWith("internal/platform")
              || PLATFORM_EXCEPTIONS.containsKey(file.getFileName().toString());
      if (!isExempt) {
        PLATFORM_CHECK
            .matcher(Files.readString(file))
            .results()
            .forEach(found -> offences.add(file + " has " + found.group() + ": use Platform"));
      }
    }
    assertThat(offences).isEmpty();
  }

  @Test
  void a_unit_test_that_needs_posix_declares_its_platforms() throws IOException {
    var posix = Pattern.compile("\"/(bin|proc)/|\"sh\", \"-c\"|Files\\.createSymbolicLink");
    var declared = Pattern.compile("OnOs\\(|\n@Tag\\(|assume[A-Z]");
    for (Path file : sources("src/test/java")) {
      String text = Files.readString(file);
      if (file.toString().endsWith("Test.java") && posix.matcher(text).find()) {
        assertThat(declared.matcher(text).find()).as("%s needs @DisabledOnOs", file).isTrue();
      }
    }
  }

  @Test
  void every_package_has_a_package_info() throws IOException {
    var offences = new ArrayList<Path>();
    for (Path file : sources("src/main/java")) {
      boolean isExample = file.startsWith(ROOT.resolve("examples"));
      if (!isExample && !Files.exists(file.resolveSibling("package-info.java"))) {
        offences.add(file.getParent());
      }
    }
    assertThat(offences).isEmpty();
  }

  private static String slashed(Path file) {
    return file.toString().replace('\\', '/');
  }

  /**
   * Returns the Java sources of all modules, and asserts a minimum count to catch a wrong root
   * directory.
   */
  static List<Path> sources(String below) throws IOException {
    try (Stream<Path> files = Files.walk(ROOT)) {
      List<Path> found =
          files
              .filter(file -> file.toString().endsWith(".java"))
              .filter(file -> slashed(file).contains(below))
              .filter(file -> !slashed(file).contains("/target/"))
              .toList();
      assertThat(found).hasSizeGreaterThan(100);
      return found;
    }
  }
}
