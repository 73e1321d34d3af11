package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.anomalies.internal.AnomalyTable;
import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.history.internal.fields.PlainFields;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the command line explains each code that a verdict can print. */
class ExplainCommandTest {
  private static String explained(String code, int exitCode) {
    var text = new StringWriter();
    var out = new PrintWriter(text);
    assertThat(Main.run(out, out, "explain", code)).as("%s", text).isEqualTo(exitCode);
    return text.toString().replaceAll("\\s+", " ");
  }

  @ParameterizedTest
  @EnumSource
  void a_finding_has_a_meaning_and_a_fix(Cause cause) {
    assertThat(explained(cause.code() + ":app->db", ExitCode.VALID))
        .contains(cause.code() + " is a finding", "meaning: ", "fix: ")
        .doesNotContain("](", "`", "{@", "see the message");
  }

  @Test
  void each_required_goal_has_its_own_fix() {
    assertThat(Stream.of(Goal.values()).filter(Goal::isRequired))
        .allSatisfy(goal ->
            assertThat(explained("goal-missed:db/" + PlainFields.word(goal), ExitCode.VALID))
                .contains("goal: ", "fix: "));
    assertThat(explained("goal-missed:db/survival", ExitCode.VALID)).contains("CPU");
    assertThat(explained("goal-missed:db/successor", ExitCode.VALID)).contains("neverFailsOver");
  }

  @Test
  void an_anomaly_has_a_meaning_causes_and_a_fix() {
    assertThat(AnomalyTable.all())
        .allSatisfy(kind ->
            assertThat(explained(kind.name(), ExitCode.VALID))
                .contains(kind.name() + " is an anomaly", "meaning: ", "causes: ", "fix: ")
                .doesNotContain("[", "`"));
    assertThat(explained("hung-call", ExitCode.VALID))
        .contains("fix: Give each call a timeout.", "Set a connect timeout");
    assertThat(explained("G1a", ExitCode.VALID)).contains("aborted-read is an anomaly");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stale-reed", "", ":db", "code", "successor"})
  void an_unknown_code_is_a_usage_error(String code) {
    assertThat(explained(code, ExitCode.USAGE)).contains("is no built-in anomaly or finding");
  }
}
