package dev.ordeal.nemesis;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.Protocol.Failure;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Sweep.Action;
import dev.ordeal.nemesis.explore.Counterexample;
import dev.ordeal.nemesis.internal.catalogue.SweepActions;
import dev.ordeal.nemesis.internal.triggers.PointSweeper.Due;
import dev.ordeal.nemesis.internal.triggers.PointSweeper.Timing;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests sweeps and triggers at the points of a real JVM. */
@Tag("ci")
class SweepTest {
  private static final String CREATE = "after file create at Counting.java";

  @TempDir private Path runs;

  private Trial trial(boolean isBuggy, Plan plan) {
    return CountingTrials.of(runs, isBuggy ? Counting.Mode.BUGGY : Counting.Mode.CORRECT, plan);
  }

  private static String faultsAtPoints(Run run) {
    return run.history().stream()
        .filter(
            op -> op.isNemesis() && op.value() instanceof Map<?, ?> done && done.containsKey("at"))
        .map(op -> op.f() + " " + ((Map<?, ?>) op.value()).get("at"))
        .map(fault -> fault.replaceAll("( at)? Counting.java:\\d+", ""))
        .sorted()
        .toList()
        .toString();
  }

  @Test
  void a_sweep_injects_each_fault_once_also_during_a_start_and_then_ends() {
    // The sweep ends the trial, so the time only has to suffice on a busy machine.
    Run run = trial(false, Plan.sweep()).time(ofMinutes(10)).run();
    assertThat(faultsAtPoints(run))
        .isEqualTo(
            "[fail-call before socket read, fail-call before socket write, kill after file create,"
                + " kill after file delete, kill after file delete via, kill after file rename,"
                + " kill after file write, kill after socket read, kill after socket write, kill"
                + " before file create, kill before file delete, kill before file delete via, kill"
                + " before file rename, kill before file write]");
    assertThat(run.assertValid().text()).containsIgnoringWhitespaces("14 of 14 points");
    assertThat(run.verdict().evidence().obligations())
        .filteredOn(one -> one.status() == Obligation.Status.MET)
        .extracting(Obligation::name)
        .contains("sweep points", "sweep any->n1", "sweep n1/");
    assertThat(isolatedPoints(run))
        .hasSize(7)
        .noneMatch(point -> point.matches("after socket write.*|.* file delete.*"));
  }

  /** Returns the points of the crashes before which the clients paused. */
  private static List<String> isolatedPoints(Run run) {
    var points = new ArrayList<String>();
    boolean isPaused = false;
    for (Op op : run.history()) {
      if (op.isNemesis() && op.type().completes() && !Set.of("watch", "restart").contains(op.f())) {
        if (isPaused) {
          assertThat(op.f()).isEqualTo("kill");
          points.add(String.valueOf(((Map<?, ?>) op.value()).get("at")));
        }
        isPaused = EventCodec.decode(op) instanceof RunEvent.Hit hit && hit.isIsolated();
      } else if (isPaused && !op.isNemesis()) {
        assertThat(op.type())
            .as("an event between a hit and its crash")
            .isNotEqualTo(Op.Type.INVOKE);
      }
    }
    return points;
  }

  @Test
  void a_lost_response_to_a_commit_is_repeated_and_a_crash_after_a_send_comes_last() {
    var actions = new SweepActions(Set.of(Action.CRASH, Action.NETWORK_ERROR));
    var exception = new Due("fail-call", Timing.FIRST);
    assertThat(actions.at("after Connection.commit at A.java:1", Failure.NETWORK, false))
        .containsExactly(
            exception, exception, exception, exception, new Due("kill", Timing.ISOLATED));
    assertThat(actions.at("after socket write at A.java:1", Failure.NONE, false))
        .containsExactly(new Due("kill", Timing.LAST));
  }

  @Test
  void a_crash_at_one_point_finds_the_bug_and_shrinks_to_a_trigger() {
    Plan plan =
        Plan.parse(
            "when 2 ok next: (when n1 reaches \"" + CREATE + "\": kill it, once for 100 ms)");
    Run run = trial(true, plan).time(ofSeconds(3)).run().assertAnomaly("duplicate-id");
    assertThat(run.text()).containsPattern("culprit: +crash " + CREATE + ":\\d+, on n1");
    assertThat(run.text()).contains("n1.data.zip").doesNotContain("to confirm:");
    assertThat(Counterexample.shrink(run, Duration.ofNanos(1)).plan().text())
        .containsPattern("when n1 reaches \"" + CREATE + ":\\d+\": kill n1");
  }

  @Test
  void the_plan_of_a_suspect_confirms_it() {
    Plan plan =
        Plan.parse(
            "when 2 ok next: (pause n1, once for 10 ms; then when n1 reaches \"%s\": kill it, once"
                    .formatted(CREATE)
                + " for 100 ms)");
    Run run = trial(true, plan).time(ofSeconds(3)).run().assertAnomaly("duplicate-id");
    assertThat(run.text()).contains("suspect:").doesNotContain("culprit:");

    String confirming =
        run.text().replaceFirst("(?s).*to confirm: +-Dordeal.plan='([^']*)'.*", "$1");
    assertThat(Plan.parse(confirming).faults()).hasSize(1);
  }

  @Test
  void a_sweep_that_runs_out_of_time_is_inconclusive() {
    Run run = trial(false, Plan.sweep()).time(ofSeconds(1)).run();
    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.text()).contains("The time ended before the sweep did");
  }

  @Test
  void a_sweep_that_never_begins_is_inconclusive() {
    Plan plan = Plan.parse("when n1 logs \"never\": kill it").then(Plan.sweep());

    Run run = trial(false, plan).time(ofSeconds(1)).run();

    assertThat(run.verdict().evidence().causes())
        .extracting(Gap::code)
        .contains("not-measured:sweep points");
  }

  @Test
  void a_sweep_names_a_file_whose_writes_it_does_not_see() {
    Run run =
        CountingTrials.of(runs, Counting.Mode.HIDDEN_BUG, Plan.sweep()).time(ofSeconds(8)).run();
    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.text()).contains("The file n1/count has writes without points");
  }

  @Test
  void a_fault_of_a_call_needs_a_node_that_waits_where_it_can_occur() {
    Plan plan =
        Plan.parse(
            """
            timeline [
              at 0 s: delay-call n1, for 1 ms
              at 0 s, when n1 reaches "after dev.ordeal.nemesis.Counting.store":
                fail-call it, for 1 ms
            ]\
            """);
    Run run = trial(false, plan).time(ofSeconds(2)).run();
    assertThat(run.verdict().evidence().gaps())
        .anyMatch(
            gap -> gap.contains("no exception can occur after dev.ordeal.nemesis.Counting.store"))
        .anyMatch(gap -> gap.contains("delay-call") && gap.contains("no node waits at a point"));
  }

  @Test
  void a_point_of_a_simulated_node_is_rejected_on_a_jvm() {
    Trial trial = trial(false, Plan.parse("when n1 reaches \"send vote\": kill it"));
    assertThatThrownBy(trial::run)
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("a point of a JVM is 'before' or 'after'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sweep one | all nodes or named nodes",
        "sweep all in shop..orders | a package such as",
        "sweep all methods confirm | a method outside the JDK",
        "sweep all with boom | crash, power-loss"
      })
  void a_malformed_sweep_is_rejected(String text, String message) {
    assertThatThrownBy(() -> Plan.parse(text)).hasMessageContaining(message);
  }
}
