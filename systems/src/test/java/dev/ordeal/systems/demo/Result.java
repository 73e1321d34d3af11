package dev.ordeal.systems.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Run;
import dev.ordeal.results.report.internal.ReportPage;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** One run of a scenario. */
record Result(Scenario scenario, Run run) {

  /**
   * Asserts the verdict, that a correct system met partitions and crashes, and that the precedence
   * graph confirmed the result of the linearizability check.
   */
  void assertExpected() {
    if (scenario.isCorrect()) {
      run.assertValid();
      assertThat(confirmedFaults()).as("%s", run.details()).contains("partition", "kill");
    } else {
      run.assertAnomaly(scenario.anomalies());
    }
    assertThat(withParts(run.verdict()))
        .as("%s", run.details())
        .filteredOn(part -> "precedence-graph".equals(part.stats().get("confirmed-by")))
        .extracting(Verdict::validity)
        .contains(run.verdict().validity());
  }

  /** Returns the kinds of fault that took effect. */
  List<String> confirmedFaults() {
    var faults = run.verdict().evidence().faults();
    return faults.keySet().stream().filter(kind -> faults.get(kind).bit() > 0).sorted().toList();
  }

  /** Returns the name of the system, and whether it is correct or buggy. */
  String title() {
    return scenario.system() + (scenario.isCorrect() ? " (correct)" : " (buggy)");
  }

  Path report() {
    return run.directory().resolve(ReportPage.FILE);
  }

  private static Stream<Verdict> withParts(Verdict verdict) {
    return Stream.concat(
        Stream.of(verdict), verdict.parts().values().stream().flatMap(Result::withParts));
  }
}
