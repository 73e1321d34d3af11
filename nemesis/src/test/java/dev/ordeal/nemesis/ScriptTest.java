package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.internal.run.configure.PlanReader;
import dev.ordeal.history.internal.Notation;
import dev.ordeal.results.internal.environment.ShellSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * Tests replaying the faults of a run from a script that is derived from its history, and
 * overriding a trial's plan with {@code -Dordeal.plan}.
 */
@Tag("ci")
class ScriptTest {
  private static final List<String> PLANS =
      List.of(
          "kill minority, about 500 ms with gaps of about 1 s",
          "pause leader, once for 1 s; and partition random-halves refuse, every 3 s",
          "swizzle pause all, a step of 200 ms every 4 s",
          "phases [calm 1 s] [storm 3 s: slow one-way 20 ms 3 ms, every 1 s] [calm 2 s]",
          "when all logs \"x\": kill it, once for 1 s",
          "full-disk one, 200 ms of every 4 s");

  @TempDir private Path folder;
  private Rehearsal rehearsal;

  @BeforeEach
  void rehearse() {
    rehearsal =
        Rehearsal.in(folder)
            .with(testbed -> {
              testbed.elect("n2");
              testbed.logAfter(Duration.ofSeconds(2), "n4", "x");
            });
  }

  @Test
  void the_script_of_a_run_does_the_same_at_the_same_times_to_the_same_nodes() throws IOException {
    for (String plan : PLANS) {
      var run = rehearsal.run(Plan.parse(plan));
      var script = Plan.of(run.history());
      var again =
          rehearsal.seed(99).with(testbed -> testbed.elect("n5")).run(Plan.parse(script.text()));
      assertThat(faults(again)).as(plan).isEqualTo(faults(run)).isNotEmpty();
      assertThat(again.verdict().evidence().faults().keySet())
          .isEqualTo(run.verdict().evidence().faults().keySet());
    }
  }

  @Test
  void an_injection_without_a_target_has_none_in_the_replay() throws IOException {
    var plan = Plan.parse("pause leader, 1 s of every 5 s after 1 s");
    var late =
        Rehearsal.in(folder)
            .with(testbed -> testbed.after(ofSeconds(2), () -> testbed.elect("n2")));
    var run = late.run(plan);
    assertThat(Rehearsal.hits(run)).contains("1.000 pause ").noneMatch(hit -> hit.contains("n5"));
    var again = rehearsal.with(testbed -> testbed.elect("n5")).run(Plan.of(run.history()));
    assertThat(faults(again))
        .isEqualTo(faults(run).stream().filter(hit -> !hit.endsWith("pause ")).toList())
        .hasSize(5);
  }

  @Test
  void retries_are_the_same_with_the_same_seed() throws IOException {
    var plan = Plan.parse("full-disk minority, 200 ms of every 4 s");
    var run = rehearsal.run(plan);
    assertThat(run.history().toString())
        .contains("try 2", "try 3")
        .isEqualTo(rehearsal.run(plan).history().toString());
  }

  @Test
  void a_script_leaves_out_the_marks_of_sweeps_and_reports() {
    var marks =
        Notation.parse(
            """
            1.000s nemesis invoke points
            1.000s nemesis info points
            2.000s nemesis invoke node-report
            2.000s nemesis info node-report
            """);
    assertThat(Plan.of(marks).steps()).isEmpty();
  }

  private static List<String> faults(Run run) {
    return Rehearsal.hits(run).stream()
        .filter(hit -> !hit.contains("watch") && !hit.endsWith(" hit"))
        .toList();
  }

  @Test
  void the_script_of_a_script_is_itself() throws IOException {
    var script = Plan.of(rehearsal.run(Plan.parse(PLANS.get(2))).history());
    assertThat(script.steps()).isNotEmpty();
    assertThat(Plan.of(rehearsal.run(script).history())).isEqualTo(script);
  }

  @Test
  @ResourceLock(Resources.SYSTEM_PROPERTIES)
  void the_plan_of_the_system_property_overrides_that_of_the_trial() throws IOException {
    var wanted = Plan.parse("pause n1, once for 1 s after 2 s");
    try {
      System.setProperty(PlanReader.PROPERTY, wanted.text());
      var run = rehearsal.run(Plan.parse("kill one"));
      assertThat(Rehearsal.times(run))
          .containsExactly("2.000 pause", "3.000 resume", "10.000 heal");
      assertThat(run.details())
          .contains(ShellSyntax.local().property("ordeal.plan", wanted.text()));
      var file = Files.writeString(folder.resolve("plan.txt"), wanted.text() + "\n");
      System.setProperty(PlanReader.PROPERTY, "@" + file);
      var fromFile = rehearsal.run(Plan.calm());
      assertThat(Rehearsal.times(fromFile)).contains("2.000 pause");
      assertThat(fromFile.details())
          .contains(ShellSyntax.local().property("ordeal.plan", "@" + file));
      System.setProperty(PlanReader.PROPERTY, "pause n1, sometimes");
      assertThatThrownBy(() -> rehearsal.trial(Plan.calm()))
          .hasMessageContaining("-Dordeal.plan: cannot parse the plan at character 11");
    } finally {
      System.clearProperty(PlanReader.PROPERTY);
    }
  }

  @Test
  void a_script_with_decreasing_times_is_rejected() {
    assertThatThrownBy(() ->
            Plan.parse(
                """
                script [
                  2.000s nemesis invoke kill targets n1
                  1.000s nemesis invoke restart
                ]\
                """))
        .hasMessageContaining("must be ordered by time");
  }
}
