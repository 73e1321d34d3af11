package dev.ordeal.systems.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the Java code in the README and the manual appears in compiled sources, and that their
 * relative links resolve.
 */
@Tag("ci")
class ReadmeTest {
  private static final Path MODULE = Path.of("").toAbsolutePath();
  private static final Path ROOT = MODULE.getParent();

  private static final Pattern CODE = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
  private static final Pattern LINK =
      Pattern.compile("]\\((?!https?:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");

  /** Matches a block that quotes a Java file, a Compose file, a Dockerfile or a properties file. */
  private static final Pattern FILE =
      Pattern.compile("```(java\n(package|import) |yaml\nservices:|dockerfile\n|properties\n)");

  /**
   * All sources of the systems modules and of the examples, without whitespace, because a page may
   * break lines differently.
   */
  private static final String COMPILED =
      files(".java").map(ReadmeTest::withoutSpaces).collect(Collectors.joining("\n"));

  /** The files that a guide may quote. It may leave out the package and the comment of a class. */
  private static final Set<String> WHOLE_FILES =
      files(".java", "compose.yaml", "Dockerfile", "application.properties")
          .flatMap(file -> Stream.of(file, withoutPackage(file)))
          .collect(Collectors.toSet());

  /** Returns the pages that teach a task. The concepts and the ways to tolerate are overviews. */
  static List<Path> guides() {
    return Stream.of("start", "writing", "extending", "running")
        .flatMap(folder -> below(ROOT.resolve("docs").resolve(folder), ".md"))
        .filter(page -> !page.endsWith("tolerating.md") && !page.endsWith("concepts.md"))
        .sorted()
        .toList();
  }

  /** Returns the pages to check. Avoids directories that other tests write to concurrently. */
  static List<Path> pages() {
    return Stream.of(
            Stream.of(ROOT.resolve("README.md")),
            below(ROOT.resolve("docs"), ".md"),
            inside(ROOT.resolve("examples")).map(example -> example.resolve("README.md")),
            inside(ROOT).map(module -> module.resolve("README.md")),
            Stream.of(ROOT.resolve("CONTRIBUTING.md")),
            Stream.of("harness", "systems", "testing")
                .flatMap(parent -> inside(ROOT.resolve(parent)))
                .map(module -> module.resolve("README.md")))
        .flatMap(pages -> pages)
        .filter(Files::exists)
        .sorted()
        .toList();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void java_code_compiles_in_this_module(Path page) {
    assertThat(java(page))
        .as(
            "code that compiles nowhere: %s shows it, so put it into a *Fragments, or into a test",
            page)
        .allMatch(code -> COMPILED.contains(withoutSpaces(code)));
  }

  @ParameterizedTest
  @MethodSource("pages")
  void maven_commands_survive_powershell(Path page) {
    assertThat(read(page).lines())
        .as("PowerShell splits -Da.b=c at the dot: write \"-Da.b=c\" in %s", page)
        .noneMatch(Pattern.compile("\\bmvn [^`]* -D[\\w-]+\\.").asPredicate());
  }

  @ParameterizedTest
  @MethodSource("pages")
  void links_lead_to_a_page_and_a_heading(Path page) {
    assertThat(LINK.matcher(CODE.matcher(read(page)).replaceAll("")).results())
        .as("links in %s", page)
        .extracting(MatchResult::group)
        .allMatch(link -> leadsSomewhere(page, link));
  }

  /** The example copies the service, which this module also runs in simulation and mutates. */
  @ParameterizedTest
  @ValueSource(strings = {"CounterServer.java", "Journal.java"})
  void the_counter_example_has_the_service_that_this_module_tests(String file) {
    Path original = MODULE.resolve("src/main/java/dev/ordeal/systems/endpoint/idempotent");
    assertThat(read(ROOT.resolve("examples/counter/src/main/java").resolve(file)))
        .isEqualToIgnoringWhitespace(read(original.resolve(file)).replaceFirst("package .*;", ""));
  }

  @ParameterizedTest
  @MethodSource("guides")
  void a_guide_begins_with_a_whole_file(Path guide) {
    assertThat(java(guide).limit(1))
        .as("the first Java block of %s must be a whole source file, imports included", guide)
        .allMatch(WHOLE_FILES::contains);
  }

  @ParameterizedTest
  @MethodSource("guides")
  void a_quoted_file_is_whole(Path guide) {
    assertThat(CODE.matcher(read(guide)).results())
        .as("the files that %s quotes", guide)
        .filteredOn(code -> FILE.matcher(code.group()).lookingAt())
        .extracting(code -> code.group(2))
        .allMatch(WHOLE_FILES::contains);
  }

  /** The README states this length. */
  @Test
  void the_workload_of_a_reference_system_has_at_most_35_lines() {
    String file = read(ROOT.resolve("examples/custom-workload/src/test/java/RingTest.java"));
    assertThat(file.lines()).hasSizeLessThanOrEqualTo(35);
    assertThat(java(ROOT.resolve("docs/extending/custom-workload.md"))).contains(file);
  }

  @ParameterizedTest
  @CsvSource({
    "start/cluster.md, cluster",
    "start/first-trial.md, orders",
    "writing/compose.md, orders"
  })
  void a_tutorial_shows_parts_of_the_pom_of_its_example(String page, String example) {
    String pom = withoutSpaces(read(ROOT.resolve("examples/" + example + "/pom.xml")));
    assertThat(CODE.matcher(read(ROOT.resolve("docs/" + page))).results())
        .filteredOn(code -> code.group(1).equals("xml"))
        .extracting(code -> withoutSpaces(code.group(2)))
        .isNotEmpty()
        .allMatch(pom::contains);
  }

  private static boolean leadsSomewhere(Path page, String link) {
    var parts = LINK.matcher(link).results().findFirst().orElseThrow();
    Path target = parts.group(1).isEmpty() ? page : page.resolveSibling(parts.group(1));
    return Files.exists(target)
        && (parts.group(2) == null || anchors(target).anyMatch(parts.group(2)::equals));
  }

  /** Returns the anchors that GitHub generates from the page's headings. */
  private static Stream<String> anchors(Path page) {
    return HEADING
        .matcher(CODE.matcher(read(page)).replaceAll(""))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\w\\- ]", "").replace(' ', '-'));
  }

  private static Stream<String> java(Path page) {
    return CODE.matcher(read(page))
        .results()
        .filter(code -> code.group(1).equals("java"))
        .map(code -> code.group(2));
  }

  /** Returns the text of each file of the systems modules and the examples with such an ending. */
  private static Stream<String> files(String... endings) {
    return Stream.of("src", "findings/src", "libraries/src", "../examples")
        .flatMap(folder -> Stream.of(endings).flatMap(end -> below(MODULE.resolve(folder), end)))
        .map(ReadmeTest::read);
  }

  private static String withoutPackage(String file) {
    return file.replaceFirst("^package .*;\n\n", "").replaceFirst("(?ms)^/\\*\\*.*?\\*/\n", "");
  }

  private static String withoutSpaces(String code) {
    return code.replaceAll("\\s", "");
  }

  private static Stream<Path> inside(Path folder) {
    try (var files = Files.list(folder)) {
      return files.toList().stream();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static Stream<Path> below(Path folder, String ending) {
    try (var files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(ending)).toList().stream();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
