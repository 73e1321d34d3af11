package dev.ordeal.systems.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the Java code in the README and the manual appears in compiled sources, and that their
 * relative links resolve.
 */
class ReadmeTest {
  private static final Path MODULE = Path.of("").toAbsolutePath();
  private static final Path ROOT = MODULE.getParent();

  private static final Pattern CODE = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
  private static final Pattern LINK =
      Pattern.compile("]\\((?!https?:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");

  /**
   * All sources of the systems modules and of the examples, without whitespace, because a page may
   * break lines differently.
   */
  private static final String COMPILED =
      Stream.of("src", "findings/src", "libraries/src", "../examples")
          .flatMap(folder -> below(MODULE.resolve(folder), ".java"))
          .map(ReadmeTest::read)
          .map(ReadmeTest::withoutSpaces)
          .collect(Collectors.joining("\n"));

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
            "code that compiles nowhere: %s shows it, so put it into Fragments, or into a test",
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

  @Test
  void the_custom_workload_is_shown_whole_and_has_at_most_35_lines() {
    String file = read(ROOT.resolve("examples/custom-workload/src/test/java/RingTest.java"));
    assertThat(file.lines()).hasSizeLessThanOrEqualTo(35);
    assertThat(java(ROOT.resolve("docs/extending/workloads.md"))).contains(file);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "test/java/orders/OrdersTest.java",
        "test/java/orders/WarehouseStub.java",
        "main/resources/application.properties"
      })
  void the_spring_boot_guide_shows_whole_files(String file) {
    assertThat(CODE.matcher(read(ROOT.resolve("docs/writing/spring-boot.md"))).results())
        .extracting(code -> code.group(2))
        .contains(read(ROOT.resolve("examples/spring-boot/src").resolve(file)));
  }

  @ParameterizedTest
  @CsvSource({
    "start/cluster.md, cluster",
    "start/first-trial.md, orders",
    "writing/spring-boot.md, spring-boot",
    "extending/workloads.md, custom-workload"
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
