package dev.ordeal.checkers.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.judge.IncrementalChecker;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings of the final heal that differ between run formats. */
class HealSettingsTest {
  private static Script rows(long extra) {
    return new Script()
        .kill(500, 900, "n1")
        .sample(300, new Declaration("rows", Rule.EXACTLY_ONCE, "order"), List.of(1_000L))
        .effect("rows", Rule.EXACTLY_ONCE, round -> List.of(extra));
  }

  @Test
  void a_foreign_row_of_an_older_run_is_undecided_unless_its_control_sessions_lacked_it() {
    assertThat(rows(7).result()).isEqualTo("unknown");
    assertThat(rows(7).healedWith("isolated", true).result()).isEqualTo("unknown");
    assertThat(withBackground("rows: number")).isEqualTo("unknown");
    assertThat(withBackground("mails: number")).isEqualTo("unexplained-effect");
  }

  private static String withBackground(String kind) {
    return rows(7)
        .healedWith("isolated", true)
        .healedWith("background", Map.of(kind, Map.of("total", 1L, "batch", 1L)))
        .result();
  }

  @ParameterizedTest
  @CsvSource({"repeated-effect in rows, false", "repeated-effect in mails, true"})
  void a_known_symptom_fails_no_check_but_stays_in_the_verdict(String known, boolean failsCheck) {
    Script script = rows(1_000).healedWith("known", List.of(known));
    assertThat(
            ((IncrementalChecker) ActionCheckers.actions())
                .hasCertainViolation(script.history(), 0))
        .isEqualTo(failsCheck);
    assertThat(script.result()).isEqualTo("repeated-effect");
  }
}
