package dev.ordeal.systems;

import static dev.ordeal.systems.Library.Compiled.CLASSES;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import dev.ordeal.checkers.anomalies.internal.AnomalyTable;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.systems.Library.Source;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests that the runner works for any workload, and knows none in particular. */
abstract class RunnerRules {
  private static final String RUNNER = "dev.ordeal.harness.internal.run";
  private static final Pattern HYPHENATED = Pattern.compile("\"(\\w+(?:-\\w+)+)\"");

  @Test
  void the_runner_spells_no_anomaly() {
    var words =
        Library.SOURCES.stream()
            .filter(source -> source.packageName().startsWith(RUNNER))
            .map(Source::text)
            .flatMap(text -> HYPHENATED.matcher(text).results().map(one -> one.group(1)));

    assertThat(words).isNotEmpty().noneMatch(word -> AnomalyTable.named(word).isPresent());
  }

  /** The package {@code cut} is exempt, because it exists only for workloads of actions. */
  @Test
  void the_runner_knows_neither_actions_nor_http_lists() {
    ArchRuleDefinition.noClasses()
        .that()
        .resideInAPackage(RUNNER + "..")
        .and()
        .resideOutsideOfPackage(RUNNER + ".cut")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.ordeal.checkers.actions..", "dev.ordeal.harness.client.http..")
        .orShould()
        .callMethod(RunEvent.RunControl.class, "openLists")
        .check(CLASSES);
  }
}
