package dev.ordeal.nemesis;

import static dev.ordeal.nemesis.Replicas.once;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.report.internal.text.Suspect;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.testing.ExperimentSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the verdict on the log lines that a trial forbids. */
@Timeout(180)
@Tag("ci")
class ForbiddenLogLinesTest {
  private static final String ANOMALY = "forbidden-log-line";

  @TempDir private Path store;
  private final Replicas replicas = new Replicas();

  private Trial trial() {
    return Replicas.asking(store, replicas.down).on(replicas.backend());
  }

  private Trial timed() {
    return trial().time(ofSeconds(1));
  }

  private static List<String> reasons(Run run) {
    return run.verdict().anomalies().stream().map(Anomaly::because).toList();
  }

  private static List<String> codes(Run run) {
    return run.verdict().evidence().causes().stream().map(Gap::code).toList();
  }

  @Test
  void a_match_names_node_time_and_line_and_is_found_again_in_the_stored_run() {
    replicas.atStart = host -> host.after(ofMillis(250), () -> host.log("panic: " + host.name()));

    Run run = timed().forbidLogLine("^panic", "n3").run().assertAnomaly(ANOMALY);

    assertThat(reasons(run))
        .containsExactly("n3 logged a line that matches /^panic/ at 0.250s:\n| panic: n3");
    var stored = StoredRun.open(run.directory()).history();
    assertThat(
            EvidenceOf.complete(Verdict.valid(), stored, Map.of(), Expectations.standard())
                .anomalies())
        .isEqualTo(run.verdict().anomalies());
    timed().forbidLogLine("^fatal").run().assertValid();
  }

  @Test
  void colour_codes_and_the_marks_of_the_harness_are_not_searched() {
    replicas.atStart = host -> host.log("\033[1;31mpanic:\033[0m " + host.name());
    assertThat(reasons(timed().forbidLogLine("^panic: n1$").run())).hasSize(1);

    Fault stall = Fault.stall(Targets.named("n1"), ofMillis(100));
    assertThat(reasons(timed().faults(once(stall)).forbidLogLine("stall").run())).isEmpty();
  }

  @Test
  void only_a_fault_before_the_line_is_a_suspect() {
    Trial killed = timed().faults(once(Fault.kill(Targets.named("n1")))).forbidLogLine("^at ");

    replicas.atStart = host -> host.after(ofMillis(100), () -> host.log("at " + host.name()));
    assertThat(suspect(killed.run())).isEmpty();

    replicas.atStart = host -> host.after(ofMillis(800), () -> host.log("at " + host.name()));
    assertThat(suspect(killed.run())).isPresent();
  }

  private static Optional<Suspect> suspect(Run run) {
    return Suspect.of(FaultTimeline.inferred(run.history()), run.verdict().anomalies().get(0));
  }

  @Test
  void the_first_start_and_the_trace_of_a_crash_count() {
    replicas.atStart = host -> host.log("assertion failed");
    assertThat(reasons(timed().forbidLogLine("assertion", "n1").run()))
        .singleElement()
        .asString()
        .contains("at its start");

    replicas.atStart =
        host -> host.after(ofMillis(250), () -> host.log("" + host.disk().read("x").orElseThrow()));
    timed().forbidLogLine("NoSuchElementException").run().assertAnomaly(ANOMALY);
  }

  @Test
  void only_the_damaged_node_may_panic_and_only_after_the_damage() {
    Trial damaged = timed().faults(once(Fault.deleteFile(Targets.named("n2"), "meta")));
    replicas.atDamage = replicas::refuse;
    assertThat(damaged.forbidLogLine("panic").run().assertValid().verdict().evidence().notes())
        .anyMatch(note -> note.endsWith("allowed after the delete-file: panic: bad checksum"));

    replicas.atStart =
        host -> host.after(ofMillis(host.name().equals("n2") ? 100 : 800), () -> host.log("panic"));
    assertThat(reasons(damaged.forbidLogLine("panic").run())).hasSize(3);
  }

  @Test
  void a_list_blames_the_experiment_and_can_accept_it() {
    replicas.atStart =
        host -> {
          if (host.now() > 0 && host.name().equals("n2")) {
            host.log("panic: recovered badly");
          }
        };
    String kills = "cluster: kill n* for *";
    Trial list = trial().forbidLogLine("panic").faults(Plan.everything()).allExperiments();

    assertThat(ExperimentSelection.only(kills, list::run).assertAnomaly(ANOMALY).experiments())
        .filteredOn(one -> one.status() == Status.FAILED)
        .map(ExperimentResult::name)
        .containsExactly("cluster: kill n2 for 12 s");
    Trial accepting = list.accept("cluster: kill n2 *", ANOMALY, "known");
    ExperimentSelection.only(kills, accepting::run).assertValid();
  }

  @Test
  void a_mistaken_declaration_is_rejected() {
    assertThatIllegalArgumentException().isThrownBy(() -> trial().forbidLogLine("panic|"));
    assertThatThrownBy(() -> timed().forbidLogLine("panic", "n9").run())
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("forbidLogLine was given [n9]");
  }

  private static Service printing(String script) {
    return Service.process("app", "/bin/sh", "-c", "echo up; " + script + "; exec sleep 600")
        .withoutPort()
        .readyWhenLogged("up");
  }

  /** The file shows that the script has run, which a line without its break cannot. */
  private Run printed(String script, String... waived) throws IOException {
    Path done = store.resolve("done" + script.hashCode());
    var app = printing(script + "; touch " + done).readyWhen(node -> done.toFile().exists());
    try (var front = Replicas.listening()) {
      var stack = Stack.of(Service.running("front", front::getLocalSocketAddress), app);
      return trial().on(stack).time(ofMillis(200)).forbidLogLine("panic").waive(waived).run();
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs /bin/sh")
  void a_process_is_searched_to_its_last_byte_or_else_the_run_is_inconclusive() throws IOException {
    printed("printf 'panic: no line break'").assertAnomaly(ANOMALY);

    Run cut = printed("printf '%070000d panic\\n' 1");
    assertThat(cut.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(codes(cut)).contains("log-incomplete:app.log");
  }

  /** Perl buffers its standard output as C's stdio does, unless that is a terminal. */
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs /bin/sh")
  void a_line_is_found_that_a_process_never_flushes() throws IOException {
    String perl = "exec perl -e 'print qq(panic\\n); open F, q(>), $ARGV[0]; sleep 600' ";
    Path done = store.resolve("printed");
    var app = printing(perl + done).readyWhen(node -> done.toFile().exists());
    try (var front = Replicas.listening()) {
      var stack = Stack.of(Service.running("front", front::getLocalSocketAddress), app);
      Trial trial = trial().time(ofMillis(200)).forbidLogLine("^panic$", "app");

      trial.on(stack).run().assertAnomaly(ANOMALY);

      Files.delete(done);
      try (var open = stack.open(new Site(1, store, Files.createDirectory(store.resolve("d"))))) {
        assertThat(codes(trial.on(open).run())).contains("log-incomplete:app.log");
      }
    }
  }

  /** Returns a script that ends when Perl, with a redirection, has a line in its buffer. */
  private static String buffering(String redirection) {
    return "mkfifo printed; perl -e 'print qq(panic\\n); open F, q(>printed); close F; sleep 600' "
        + redirection
        + " & cat printed";
  }

  @ParameterizedTest
  @CsvSource({"| tee x.log, a pipe", "> x.log, a file", "> /dev/null, another device"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs /bin/sh")
  void a_redirected_output_is_no_pass(String redirection, String target) throws IOException {
    Run run = printed(buffering(redirection));

    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(codes(run)).containsExactly("log-incomplete:app.log");
    assertThat(run.verdict().evidence().gaps())
        .anyMatch(gap -> gap.contains("standard output of its process perl goes to " + target));
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs /bin/sh")
  void a_redirection_can_be_waived_and_that_of_a_brief_helper_is_ignored() throws IOException {
    printed(buffering("| tee x.log"), "log-incomplete:app.log").assertValid();
    printed("(while :; do now=$(sleep 0.1); done &)").assertValid();
  }

  /** As logrus does, which prints {@code level=panic} only if its output is no terminal. */
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs /bin/sh")
  void a_logger_that_formats_for_a_terminal_is_no_pass() throws IOException {
    Run run = printed("[ -t 1 ] && printf '\\033[31mPANI\\033[0m\\n' || echo level=panic");
    assertThat(codes(run)).contains("log-incomplete:app.log");
  }

  @Test
  void a_node_without_a_log_is_no_silent_pass() throws IOException {
    try (var server = Replicas.listening()) {
      var running = Stack.of(Service.running("db", server::getLocalSocketAddress));

      Run run = trial().on(running).time(ofMillis(200)).forbidLogLine("panic").run();

      assertThat(codes(run)).contains("log-incomplete:db.log");
    }
  }
}
