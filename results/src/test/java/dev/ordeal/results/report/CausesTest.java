package dev.ordeal.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Phase.Part;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.Samples;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.report.internal.FailureText;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.report.internal.VerdictText;
import dev.ordeal.results.report.internal.page.PageOps;
import dev.ordeal.results.report.internal.text.EvidenceText;
import dev.ordeal.results.report.internal.text.Screen;
import dev.ordeal.results.run.Conclusion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a report may omit operations but never the cause of a failure, and that its hints do
 * not depend on the wording of messages.
 */
class CausesTest {
  private static final String ERROR =
      "42P01 ERROR: relation " + "ordeal_accounts and ".repeat(20) + "the rest does not exist";
  private static final History FAILED =
      History.parse("p0 invoke read\np0 fail read ! \"" + ERROR + "\"");

  @TempDir private Path store;

  private static String unwrapped(History history, Conclusion conclusion) {
    String text = ReportsTest.render(history, conclusion);
    assertThat(text.lines()).allMatch(line -> line.length() <= Screen.COLUMNS);
    return text.replaceAll("\\s+", " ");
  }

  private Path stored(History history, Conclusion conclusion) {
    var folder = Samples.store(RunStore.at(store), "lock", history);
    folder.conclude(conclusion, history);
    return folder.directory();
  }

  private static Conclusion invalid(String because) {
    return Conclusion.of(
        Verdict.of(List.of(new Anomaly("no-progress", because, FAILED.stream().toList()))),
        Samples.END);
  }

  @Test
  void the_explanation_of_every_kind_of_failure_is_shown_in_full() {
    var valid = Conclusion.of(Verdict.valid(), Samples.END);
    assertThat(
            List.of(
                invalid("it never served"),
                ReportsTest.conclude(FAILED, Verdict.valid()),
                Conclusion.of(Verdict.unknown(ERROR), Samples.END),
                valid.withSuppressed(List.of("n1 died; its last words: " + ERROR)),
                Conclusion.setupFailure("starting\n".repeat(200) + ERROR, Samples.END),
                Conclusion.harnessFailure(ERROR + "\n  at a frame".repeat(200), Samples.END)))
        .allSatisfy(conclusion -> assertThat(unwrapped(FAILED, conclusion)).contains(ERROR));
    assertThat(unwrapped(FAILED, invalid("since " + ERROR))).contains("since " + ERROR);
  }

  @Test
  void the_html_report_has_the_whole_error_of_an_operation() {
    assertThat(PageOps.result(FAILED.get(1))).contains(ERROR);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 40})
  void a_loss_shows_the_first_power_loss_after_the_write_among_many_faults(int otherOps) {
    var text = new StringBuilder(fault("power-loss", "n1") + "p0 invoke add 7\np0 ok add 7\n");
    text.append("p1 invoke read\n");
    text.append(fault("pause", "n1").repeat(5)).append(fault("kill", "n1"));
    text.append("p2 invoke ping\np2 fail ping ! busy\n".repeat(otherOps / 4));
    text.append(fault("power-loss", "n2")).append(fault("power-loss", "n3").repeat(9));
    text.append("p2 invoke ping\np2 fail ping ! busy\n".repeat(otherOps / 4))
        .append("p1 ok read []\n");
    History history = History.parse(text.toString());
    List<Op> witness = history.stream().filter(op -> !op.isNemesis()).toList();
    var verdict = Verdict.of(List.of(new Anomaly("lost-element", "7 is gone", witness)));
    String shown = VerdictText.ofFile("set", history, Conclusion.of(verdict, Samples.END));
    assertThat(shown.lines()).hasSizeLessThanOrEqualTo(FailureText.LINES);
    assertThat(shown)
        .containsPattern("(?s)ok +add +7.*info +kill +n1.*info +power-loss n2.*<- lost-element");
  }

  @Test
  void a_shortened_witness_keeps_the_latest_fault_that_overlaps_it() {
    String pings = "p2 invoke ping\np2 fail ping ! busy\n".repeat(20);
    History history =
        History.parse("p1 invoke read\n" + pings + fault("pause", "n2") + pings + "p1 ok read 1\n");
    List<Op> witness = history.stream().filter(op -> !op.isNemesis()).toList();
    var verdict = Verdict.of(List.of(new Anomaly("stale-read", "1 is old", witness)));

    String shown = VerdictText.ofFile("store", history, Conclusion.of(verdict, Samples.END));

    assertThat(shown).containsPattern("(?s)more ops.*info +pause +n2.*more ops");
  }

  private static String fault(String kind, String node) {
    String heal = kind.equals("pause") ? "resume" : "restart";
    return "nemesis invoke %1$s\nnemesis info %1$s nodes [%2$s] bit true\n".formatted(kind, node)
        + "nemesis invoke %1$s\nnemesis info %1$s\n".formatted(heal);
  }

  @Test
  void stored_notes_are_ordered_by_kind_and_only_observations_are_hidden() {
    var evidence =
        Evidence.noting(NoteKind.OBSERVATION, List.of("Odd.", "Odder."))
            .and(Evidence.noting("Limited."))
            .and(Evidence.noting(NoteKind.FAILED_STEP, List.of("Failed.")))
            .and(Evidence.noting(NoteKind.UNTESTED, List.of("Untested.")))
            .and(Evidence.noting(NoteKind.CRASH, List.of("Crashed.")));
    Path run = stored(FAILED, Conclusion.of(Verdict.valid().withEvidence(evidence), Samples.END));
    assertThat(unwrapped(FAILED, StoredRun.open(run).conclusion().orElseThrow()))
        .contains(
            "note: Crashed. note: Untested. note: Failed. note: Limited. ... 2 more in"
                + " report.html");
  }

  @Test
  void counts_are_stored_and_shown() throws IOException {
    var lost =
        Verdict.of(List.of(Anomaly.of("lost-job", "gone", FAILED.get(1))))
            .withCounts(Map.of("lost-job", Verdict.Count.exactly(464)));
    Path run = stored(FAILED, Conclusion.of(lost, Samples.END));
    Conclusion read = StoredRun.open(run).conclusion().orElseThrow();
    assertThat(ReportsTest.render(FAILED, read)).startsWith("lock is INVALID: 464 x lost-job");
    assertThat(Files.readString(run.resolve(ReportPage.FILE))).contains("\"464 x lost-job\"");
  }

  @Test
  void a_hint_follows_from_the_stored_cause_and_not_from_the_wording() {
    var reworded =
        Evidence.missing(List.of(new Gap(Gap.Cause.NOT_INVOKED, "", Part.END, "Reworded.")));
    var lookalike = new Evidence(Map.of(), Map.of(), List.of("Nothing succeeded after lunch."));
    var verdict = Verdict.valid().withEvidence(reworded.and(lookalike));
    Conclusion read =
        StoredRun.open(stored(FAILED, Conclusion.of(verdict, Samples.END)))
            .conclusion()
            .orElseThrow();
    assertThat(hints(read)).containsExactly("add a final generator to the workload");
  }

  @Test
  void a_run_that_was_stored_without_causes_keeps_its_hints() throws IOException {
    Conclusion judged = ReportsTest.conclude(FAILED, Verdict.valid());
    Path json = stored(FAILED, judged).resolve("verdict.json");
    // Releases that stored no causes also worded the gap differently.
    String older =
        Files.readString(json)
            .replace("\"version\": 25", "\"version\": 1")
            .replace("gap_causes", "unknown_field")
            .replace("No read operation succeeded in the whole run", "No read was ever ok");
    Files.writeString(json, older);
    Conclusion read = StoredRun.open(json.getParent()).conclusion().orElseThrow();
    assertThat(hints(read)).isNotEmpty().isEqualTo(hints(judged));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_broken_checker_is_a_stored_flag(boolean broken) {
    var failure =
        Conclusion.harnessFailure(
            broken ? "reworded" : "the checker broke on the history", Samples.END);
    Path run = stored(FAILED, failure.withBrokenChecker(broken));
    assertThat(StoredRun.open(run).conclusion().orElseThrow().isBrokenChecker()).isEqualTo(broken);
  }

  private static List<String> hints(Conclusion conclusion) {
    return EvidenceText.hints(VerdictPolicy.findings(conclusion.verdict().orElseThrow()), "");
  }

  @Test
  void a_hint_names_the_function_that_is_only_the_subject_of_its_finding() {
    var finding = Gap.of(Gap.Cause.NO_SUCCESS, "order", "no order succeeded");

    assertThat(EvidenceText.hints(List.of(finding), ""))
        .singleElement()
        .asString()
        .contains("implements order,");
  }
}
