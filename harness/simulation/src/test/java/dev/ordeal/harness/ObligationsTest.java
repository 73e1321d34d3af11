package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Obligation.Kind;
import dev.ordeal.checkers.Obligation.Status;
import dev.ordeal.checkers.Phase;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.internal.classpath.ClassPathWords;
import dev.ordeal.harness.internal.classpath.ProgramClassPath;
import dev.ordeal.harness.trials.Registers;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.cli.Main;
import dev.ordeal.results.run.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a run is valid only if its obligations are met or waived, also when it is rechecked.
 */
@Tag("ci")
class ObligationsTest {
  private static final Obligation LINK = Obligation.open(Kind.LINK, "app->db");

  @TempDir private Path store;

  private Trial reporting(Evidence evidence) {
    return checkedBy(history -> Verdict.valid().withEvidence(evidence));
  }

  private Trial checkedBy(Checker checker) {
    return Registers.trial(store).workload(Registers.scripted(checker));
  }

  @Test
  void an_obligation_that_nothing_meets_makes_the_run_inconclusive() {
    Run run = reporting(Evidence.of(List.of(LINK))).run();
    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.text()).contains("findings:    not-measured:link app->db\n");
    assertThatThrownBy(run::assertNoViolation).isInstanceOf(InconclusiveError.class);
    reporting(Evidence.of(List.of(LINK))).waive("not-measured:link app->db").run().assertValid();
  }

  @Test
  void a_setting_waives_findings_for_all_trials() {
    String before = System.getProperty("ordeal.waive", "");
    Trial trial = reporting(Evidence.of(List.of(LINK)));
    try {
      System.setProperty("ordeal.waive", "link-unmeasured, not-measured");
      assertThat(trial.run().assertValid().text()).contains("waived");
      System.setProperty("ordeal.waive", "lost-effect");
      assertThatThrownBy(trial::run).hasMessageContaining("is not the code of a finding");
    } finally {
      System.setProperty("ordeal.waive", before);
    }
  }

  @Test
  void a_measurement_meets_an_obligation_unless_a_finding_contradicts_it() {
    var met = Evidence.of(List.of(LINK, LINK.met("9 bytes")));
    assertThat(reporting(met).run().assertValid().text()).contains("links: app->db");
    Run bypassed =
        reporting(met.and(Evidence.missing(Cause.LINK_BYPASSED, "app->db", "Direct."))).run();
    assertThat(bypassed.verdict().evidence().obligations())
        .filteredOn(one -> one.kind() == Kind.LINK)
        .containsExactly(
            new Obligation(
                Kind.LINK, "app->db", Status.UNMET, "Direct.", List.of("link-bypassed:app->db")));
  }

  @Test
  void a_waiver_covers_only_its_subject_and_is_shown() {
    var parts = new LinkedHashMap<String, Checker>();
    parts.put("order", history -> Verdict.unknown(Cause.CHECK_GAVE_UP, "no time"));
    parts.put("custom", history -> Verdict.unknown("no idea"));
    parts.put("total", history -> Verdict.valid());
    Trial trial =
        checkedBy(Checker.compose(parts)).waive("check-gave-up:order", "check-undecided:total");
    assertThat(trial.run().text())
        .contains("INCONCLUSIVE", "findings:    check-undecided:custom\n");
    assertThat(trial.waive("check-undecided").run().assertValid().text())
        .contains(
            "checked:     total\n", "waived:      check-gave-up:order, check-undecided:custom\n");
  }

  @Test
  void a_waiver_for_an_observer_names_the_check_that_it_leaves_undecided() {
    Checker blind = history -> Verdict.unknown(Cause.OBSERVER_FAILED, "rows", "it failed");
    Run run = checkedBy(Checker.compose(Map.of("effects", blind))).waive("observer-failed").run();
    assertThat(run.assertValid().text())
        .contains(
            "checked:     nothing\n",
            "waived:      check-undecided:effects, observer-failed:rows\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "stale-read", "interrupted", "unreadable-history:order"})
  void an_anomaly_or_an_unchecked_run_cannot_be_waived(String code) {
    assertThatThrownBy(() -> Registers.trial(store).waive(code))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("cannot be waived");
  }

  @Test
  void a_valid_verdict_has_at_most_eight_lines_and_counts_the_notes_that_it_omits() {
    var notes = IntStream.range(0, 9).mapToObj(i -> i + " was not tested".repeat(20)).toList();
    Run run = reporting(Evidence.noting(NoteKind.UNTESTED, notes)).run().assertValid();
    assertThat(run.text().lines())
        .hasSize(8)
        .last()
        .asString()
        .endsWith("report.html (with 5 more notes)");
  }

  @Test
  void a_recheck_keeps_waivers_and_open_obligations() throws IOException {
    Run run =
        Registers.trial(store)
            .workload(Registers.workload().expects("cas", Phase.ANYTIME))
            .waive("not-invoked:cas")
            .run()
            .assertValid();
    assertThat(recheck(run)).contains("is VALID", "waived:      not-invoked:cas");
    Checker registers = Registers.workload().checker();
    var link = Evidence.of(List.of(LINK.met("9 bytes")));
    Workload linking = Registers.judgedBy(history -> registers.check(history).withEvidence(link));
    Run linked = Registers.trial(store).workload(linking).run().assertValid();
    Files.delete(linked.directory().resolve("facts.json"));
    assertThat(recheck(linked)).contains("is INCONCLUSIVE", "not-measured:link app->db");
  }

  @Test
  void a_recheck_does_not_replace_the_violation_of_a_check_that_it_cannot_repeat()
      throws IOException {
    Checker custom = history -> Verdict.of(List.of(Anomaly.of("odd", "it is odd", history.get(0))));
    Workload composed = Registers.judgedBy(Checker.compose(Map.of("custom", custom)));
    Run run = Registers.trial(store).workload(composed).run();
    assertThat(recheck(run)).contains("is INVALID: odd", "not rechecked: custom", "is the same");
    assertThat(StoredRun.open(run.directory()).text()).contains("is INVALID");
  }

  private static String recheck(Run run) throws IOException {
    var command =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(
        ClassPathWords.of(
            ProgramClassPath.withTests(Main.class.getName(), Main.class.getClassLoader())));
    command.addAll(List.of(Main.class.getName(), "recheck", run.directory().toString(), "--write"));
    try (var output =
        new ProcessBuilder(command).redirectErrorStream(true).start().getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
