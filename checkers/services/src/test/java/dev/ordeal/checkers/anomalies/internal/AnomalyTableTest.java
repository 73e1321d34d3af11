package dev.ordeal.checkers.anomalies.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.internal.catalogue.AnomalyCatalogue;
import dev.ordeal.checkers.internal.catalogue.SharedFix;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.linearizable.fuzz.Dice;
import dev.ordeal.checkers.linearizable.fuzz.RandomHistory;
import dev.ordeal.checkers.linearizable.fuzz.Subject;
import dev.ordeal.checkers.linearizable.fuzz.Subjects;
import dev.ordeal.checkers.sessions.Guarantee;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.testing.PropertyTests;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that {@link AnomalyTable} lists every anomaly name that a checker reports, and that
 * docs/reference/anomalies.md matches the table.
 */
@Tag("ci")
class AnomalyTableTest {
  private static final int SEEDS = PropertyTests.cases(100);
  private static final Path PAGE = Path.of("..", "..", "docs", "reference", "anomalies.md");

  /** Matches the calls that create or name an anomaly; their first argument is the name. */
  private static final Pattern NAMED =
      Pattern.compile(
          "(?:new Anomaly|Anomaly\\.of|Step\\.illegal|new Illegal<>|new"
              + " Refuted|refuted|anomaly|add)\\(\\s*\"([a-z]+(?:-[a-z]+)*)\",\\s");

  private static final Pattern KEBAB = Pattern.compile("\"([a-z]+(?:-[a-z]+)+)\"");

  /**
   * Hyphenated literals that are not anomalies, such as names of metrics, verdict parts and
   * algorithms.
   */
  private static final Set<String> NO_ANOMALIES =
      Set.of(
          "agreed-after-ms",
          "broken-keys",
          "crash-loop",
          "dependency-graph",
          "detection-time-ms",
          "exclusive-terms",
          "impossible-reads",
          "in-doubt",
          "largest-share-of-ideal",
          "lock-state",
          "lose-disk",
          "lost-writes",
          "mistake-duration-ms",
          "mistake-recurrence-time-ms",
          "most-moved-of-ideal",
          "optimistic-repeatable-read",
          "pessimistic-repeatable-read",
          "stale-release",
          "power-loss",
          "real-time-guess",
          "rolling-restart",
          "saturation-and-search",
          "sql-server",
          "strictly-serializable",
          "torn-write",
          "version-constraint-graph",
          "version-orders",
          "virtual-nodes");

  static List<Subject<?>> models() {
    return Subjects.all();
  }

  @ParameterizedTest
  @MethodSource("models")
  <S> void every_anomaly_of_a_random_history_has_a_description(Subject<S> subject) {
    var names = new TreeSet<String>();
    for (long seed = 1; seed <= SEEDS; seed++) {
      var history = RandomHistory.small(new Dice(seed), subject);
      Linearizable.of(subject.model()).check(history).anomalies().stream()
          .map(Anomaly::name)
          .forEach(names::add);
    }
    assertThat(names).isNotEmpty().allMatch(name -> AnomalyTable.named(name).isPresent());
  }

  @Test
  void every_anomaly_name_of_a_model_or_algorithm_is_in_the_table() throws IOException {
    var names = new TreeSet<>(literals(NAMED, ""));
    Arrays.stream(Guarantee.values()).map(Guarantee::kebab).forEach(names::add);
    assertThat(names).hasSizeGreaterThan(30).allMatch(AnomalyTableTest::isKnown);
  }

  @Test
  void every_other_name_in_the_laws_is_in_the_table_or_is_not_an_anomaly() throws IOException {
    var names = new TreeSet<String>();
    for (String part :
        List.of(
            "detectors",
            "elections",
            "lock",
            "routes",
            "services",
            "store",
            "sessions",
            "transactions")) {
      names.addAll(literals(KEBAB, part));
    }
    names.removeAll(Checkers.names());
    names.removeAll(NO_ANOMALIES);
    names.removeIf(name -> Isolation.named(name).isPresent());
    assertThat(names).hasSizeGreaterThan(20).allMatch(AnomalyTableTest::isKnown);
    // A dependency cycle that includes a real-time edge has its own name.
    for (String circle : List.of("read-skew", "write-skew", "circular-information-flow")) {
      assertThat(AnomalyTable.named("realtime-" + circle)).isPresent();
    }
    assertThat(AnomalyTable.named("realtime-dirty-write")).isPresent();
  }

  private static boolean isKnown(String name) {
    return AnomalyTable.named(AnomalyTable.nameOf(name)).isPresent();
  }

  private static Set<String> literals(Pattern pattern, String part) throws IOException {
    var literals = new TreeSet<String>();
    var isSource =
        FileSystems.getDefault()
            .getPathMatcher("glob:../*/src/main/java/dev/ordeal/checkers/" + part + "**.java");
    try (var files = Files.walk(Path.of(".."))) {
      for (Path file : files.filter(isSource::matches).toList()) {
        pattern
            .matcher(Files.readString(file))
            .results()
            .map(one -> one.group(1))
            .forEach(literals::add);
      }
    }
    return literals;
  }

  @Test
  void every_anomaly_has_a_fix() {
    assertThat(AnomalyTable.all())
        .filteredOn(kind -> AnomalyCatalogue.fixOf(kind.name()).isBlank())
        .as("add a fix to anomalies.txt")
        .isEmpty();
  }

  @Test
  void the_fixes_refer_to_each_shared_fix_and_to_no_other() {
    assertThat(AnomalyCatalogue.ENTRIES.values())
        .flatMap(entry -> SharedFix.in(entry.fix()))
        .hasSameElementsAs(SharedFix.ALL);
  }

  @Test
  void an_anomaly_is_found_by_its_former_name() {
    assertThat(AnomalyTable.isCalled("thin-air-read", "garbage-read")).isTrue();
    assertThat(AnomalyTable.isCalled("aborted-read", "thin-air-read")).isTrue();
    assertThat(AnomalyTable.isCalled("future-read", "read-before-write")).isTrue();
    assertThat(AnomalyTable.isCalled("read-skew", "A5A")).isTrue();
    assertThat(AnomalyTable.isCalled("stale-read", "lost-update")).isFalse();
    assertThat(AnomalyTable.isCalled("of-somebody-else", "of-somebody-else")).isTrue();
  }

  /**
   * To regenerate the page, run {@code mvn test -pl checkers/services -am -Dtest=AnomalyTableTest
   * -Dordeal.golden=write}.
   */
  @Test
  void the_page_shows_the_table() throws IOException {
    String page = AnomalyPage.text();
    if ("write".equals(System.getProperty("ordeal.golden"))) {
      Files.createDirectories(PAGE.getParent());
      Files.writeString(PAGE, page);
    }
    assertThat(Files.readString(PAGE)).isEqualTo(page);
  }
}
