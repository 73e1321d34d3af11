package dev.ordeal.results.internal.store;

import static dev.ordeal.results.ExperimentSample.FAILS;
import static dev.ordeal.results.ExperimentSample.PASSES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.experiments.ExperimentLog.Ending;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.history.History;
import dev.ordeal.results.ExperimentSample;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.Samples;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.report.internal.FailureText;
import dev.ordeal.results.report.internal.page.PageExperiments;
import dev.ordeal.results.run.Conclusion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files and the verdict text of a run of experiments. */
@Tag("ci")
class ExperimentFolderTest {
  @TempDir private Path temp;

  private ExperimentSample sample() {
    return new ExperimentSample(RunStore.at(temp));
  }

  @Test
  void the_list_is_read_as_it_was_written() {
    var run =
        sample()
            .shard("2/3")
            .accept("a*", "lost-effect in rows")
            .exclude("b")
            .passed(PASSES, "a note")
            .omitted("b", Reason.EXCLUDED);
    assertThat(StoredExperiments.in(run.directory()).orElseThrow().log()).isEqualTo(run.log());
  }

  @Test
  void a_failure_has_its_witness_its_command_and_its_acceptance() {
    var run =
        sample().passed(PASSES).failed(FAILS, "thread worker died").omitted("late", Reason.TIME);
    String text = run.conclude();
    assertThat(text)
        .startsWith("shop is INVALID: ")
        .contains(
            "; ran 2 of 3 experiments",
            "<- stale-token-write",
            "failed:      " + FAILS,
            "thread worker died",
            "-Dordeal.experiment='" + FAILS + "'",
            "1 passed, 1 failed, 1 not run",
            ".accept(\"app->db: lose the response to GET /a \\\"<b>\\\"\", \"stale-token-write\","
                + " \"reason\")")
        .isEqualTo(StoredRun.open(run.directory()).text());
    assertThat(text.lines()).hasSizeLessThanOrEqualTo(FailureText.LINES);
    assertThat(run.directory().resolve("sessions/2/verdict.txt"))
        .content()
        .doesNotContain("suspect", "culprit");
  }

  @Test
  void the_report_has_no_rows_that_were_not_selected() {
    var run =
        sample()
            .passed(PASSES)
            .omitted("elsewhere", Reason.NOT_QUICK)
            .omitted("unwanted", Reason.NOT_SELECTED)
            .omitted("belated", Reason.TIME);
    run.conclude();
    var whole =
        new PageExperiments(StoredExperiments.in(run.directory()).orElseThrow().view())
            .ofWhole(Map.of());

    assertThat(String.valueOf(whole.get("experiments")))
        .contains("name=belated", "2 x not selected", "3 not run")
        .doesNotContain("name=elsewhere", "name=unwanted");
  }

  @Test
  void the_root_has_the_files_of_the_leading_session() {
    var run = sample().passed(PASSES).failed(FAILS).passed("other");
    run.conclude();
    var stored = StoredRun.open(run.directory());
    assertThat(stored.history()).isEqualTo(History.parse(Samples.VIOLATION));
    assertThat(stored.info().cluster().nodes()).contains("n4");
    assertThat(stored.missing()).isEmpty();
    assertThat(run.directory().resolve("n4.log")).content().contains("session 2");
    assertThat(run.directory().toFile().list()).doesNotContain("data", ".room");
  }

  @Test
  void many_failures_of_one_symptom_are_one_group() {
    var run = sample();
    IntStream.range(10, 16).forEach(i -> run.failed("app->db: reset at " + i));
    assertThat(run.conclude())
        .contains("(and 3 more)")
        .containsOnlyOnce(".accept(\"app->db: reset at *\", \"stale-token-write\"");
    assertThat(run.folder().details()).contains(".accept(\"app->db: reset at 15\"");
  }

  @Test
  void a_valid_run_lists_all_that_limits_it() {
    var run =
        sample()
            .passed(PASSES, "thread worker died")
            .failed("bad")
            .omitted("a", Reason.TIME)
            .omitted("b", Reason.TIME)
            .accept(PASSES, "hung-call")
            .accept("a", "hung-call")
            .accept("typo", "hung-call")
            .exclude("gone");
    Samples.judge(History.parse(Samples.VIOLATION))
        .verdict()
        .orElseThrow()
        .counts()
        .keySet()
        .forEach(name -> run.accept("bad", name));
    assertThat(run.conclude())
        .startsWith("shop is VALID: 2 of 4 experiments")
        .contains(
            "2 x because of TIME",
            "stale-token-write at \"bad\" (known)\n",
            "briefly\" (known); it no longer occurs",
            "\"a\" (known); not tested",
            "\"typo\" (known); it matches no experiment",
            "\"gone\" (slow); it matches no experiment",
            PASSES + ": thread worker died");
  }

  @Test
  void an_inconclusive_experiment_has_its_reason_and_its_command() {
    assertThat(sample().session(PASSES, Samples.CORRECT, Ending.UNCONFIRMED, true).conclude())
        .startsWith("shop is INCONCLUSIVE")
        .containsOnlyOnce("the pause had no effect")
        .contains("findings:", "experiment='" + PASSES);
  }

  @Test
  void an_interrupted_run_shows_its_violation_but_no_statistics_that_it_lacks() {
    var invalid = sample().failed(FAILS).session(PASSES, Samples.CORRECT, Ending.CHECKED, false);
    var open = sample().session(PASSES, Samples.CORRECT, Ending.CHECKED, false);

    assertThat(StoredRun.open(invalid.directory()).text())
        .startsWith("shop is UNFINISHED, but already INVALID");
    assertThat(StoredRun.open(open.directory()).text())
        .startsWith("shop is UNFINISHED: ")
        .doesNotContain("never confirmed");
  }

  @Test
  void a_failure_of_the_whole_keeps_the_results_and_has_the_last_logs() {
    var run = sample().failed(FAILS).passed(PASSES);
    run.folder().fail(Conclusion.harnessFailure("it broke", Samples.END));
    assertThat(StoredRun.open(run.directory()).text())
        .startsWith("shop HARNESS FAILURE")
        .contains("it broke", FAILS);
    assertThat(run.directory().resolve("n4.log")).content().contains("session 2");
  }

  @Test
  void the_verdict_survives_the_loss_of_the_folder() throws IOException {
    var run = sample().failed(FAILS);
    Files.move(run.directory(), temp.resolve("deleted"));
    assertThat(run.conclude()).contains("is INVALID", "<- stale-token-write");
    Files.move(run.directory(), temp.resolve("again"));
    Files.writeString(run.directory(), "no folder");
    assertThat(run.conclude())
        .contains("is INVALID", "<- stale-token-write", "could not be stored");
  }

  @Test
  void passwords_in_notes_are_not_stored() {
    var run = sample().passed(PASSES, "cannot reach postgres://me:hunter2-x@db/shop");
    run.conclude();
    for (String file : List.of("experiments.json", "verdict.txt", "report.html")) {
      assertThat(run.directory().resolve(file))
          .content(StandardCharsets.UTF_8)
          .contains("cannot reach")
          .doesNotContain("hunter2");
    }
  }
}
