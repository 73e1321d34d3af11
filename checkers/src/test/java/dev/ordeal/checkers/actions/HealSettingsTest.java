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

/** Tests the settings of the final heal that run formats before 13 or 14 lack. */
class HealSettingsTest {
  private static Script rows(long extra) {
    return new Script()
        .kill(500, 900, "n1")
        .sample(300, new Declaration("rows", Rule.EXACTLY_ONCE, "order"), List.of(1_000L))
        .effect("rows", Rule.EXACTLY_ONCE, round -> List.of(extra));
  }

  @Test
  void a_foreign_row_is_an_anomaly_only_if_the_system_is_isolated() {
    assertThat(rows(7).result()).isEqualTo("valid");
    assertThat(controlled("mails: number")).isEqualTo("unexplained-effect");
  }

  @Test
  void an_early_row_may_be_seed_data_unless_a_control_decides() {
    assertThat(rows(7).healedWith("isolated", true).result()).isEqualTo("unknown");
    assertThat(controlled("rows: number")).isEqualTo("valid");
  }

  private static String controlled(String background) {
    return rows(7)
        .healedWith("isolated", true)
        .healedWith("background", Map.of(background, Map.of("total", 1L, "batch", 1L)))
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
