package dev.ordeal.nemesis;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.results.run.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests crashes during the first start of a real JVM. */
@Tag("ci")
class CrashFirstStartTest {
  @TempDir private Path runs;

  private Trial trial(Migrating.Mode mode, String plan) {
    var server = JavaCommand.of(Migrating.class).arguments("${port}", mode.name());
    return CountingTrials.of(runs, Counting.Mode.CORRECT, Plan.parse(plan))
        .on(ProcessBackend.of(1, server).probe(Question.none()))
        .time(ofMillis(300));
  }

  @Test
  void successive_crashes_advance_through_one_first_start() {
    Run run = trial(Migrating.Mode.REPEATABLE, "crash-first-start n1 after change 1,2,3").run();

    assertThat(run.assertValid().text()).contains("3 crashes in a first start of 6 durable");
    // The lock is created again by each start, and is crashed only once.
    assertThat(FirstStartReport.in(run.history()).orElseThrow().crashes())
        .extracting(crash -> crash.point().replaceFirst(".*:", ""))
        .satisfies(lines -> assertThat(lines.get(0)).isNotEqualTo(lines.get(1)))
        .satisfies(lines -> assertThat(lines.get(1)).isEqualTo(lines.get(2)));
  }

  @Test
  void a_node_that_waits_for_a_stale_lock_is_a_failed_restart() throws IOException {
    Run run = trial(Migrating.Mode.LOCKING, "crash-first-start all").recovery(ofSeconds(1)).run();

    assertThat(run.assertAnomaly("failed-restart").text())
        .containsIgnoringWhitespaces("in its first start, after file create at Migrating.java")
        .contains("| waiting for the lock", "culprit:", "n1.first-start.zip");
    try (var data = new ZipFile(run.directory().resolve("n1.first-start.zip").toFile())) {
      assertThat(data.getEntry("migration.lock")).isNotNull();
    }
  }

  @Test
  void a_sweep_does_not_crash_the_first_start() {
    Run run = trial(Migrating.Mode.LOCKING, "sweep all").run();

    assertThat(FirstStartReport.in(run.history())).isEmpty();
  }

  @Test
  void the_default_plan_goes_on_after_a_failed_first_start_and_reports_it_too() {
    var server = JavaCommand.of(Migrating.class).arguments("${port}", "LOCKING");
    Run run =
        trial(Migrating.Mode.LOCKING, "everything")
            .on(Stack.of(Service.java("app", server).probe(Question.none())))
            .time(ofSeconds(2))
            .recovery(ofSeconds(1))
            .run();

    var anomalies = run.assertAnomaly("failed-restart").verdict().anomalies();
    assertThat(anomalies.get(anomalies.size() - 1).because()).contains("in its first start");
    assertThat(run.experiments())
        .filteredOn(one -> !one.anomalies().isEmpty())
        .anyMatch(one -> one.name().startsWith("app: kill during the first start"));
    assertThat(run.verdict().evidence().operations()).isNotEmpty();
  }

  @Test
  void a_node_that_cannot_start_without_a_crash_is_a_setup_failure() {
    assertThatThrownBy(trial(Migrating.Mode.BROKEN, "crash-first-start all")::run)
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("a syntax error");
  }

  @Test
  void a_run_without_the_planned_crash_is_inconclusive() {
    Run run = trial(Migrating.Mode.REPEATABLE, "crash-first-start all after change 99").run();

    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.text()).containsIgnoringWhitespaces("did not reach change 99");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crash-first-start all",
        "crash-first-start app,job within 20 s",
        "crash-first-start app after change 2,5; and kill app, once for 1 s"
      })
  void the_text_is_parsed_again(String text) {
    assertThat(Plan.parse(text).text()).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "crash-first-start one | all nodes or named nodes",
        "crash-first-start all within 0 s | budget must be positive",
        "crash-first-start all after change 0 | counted from 1",
        "crash-first-start all after change x | numbers such as"
      })
  void a_malformed_plan_is_rejected(String text, String message) {
    assertThatThrownBy(() -> Plan.parse(text)).hasMessageContaining(message);
  }
}
