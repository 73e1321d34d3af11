package dev.ordeal.checkers.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.judge.IncrementalChecker;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings of the final heal that run format 13 has, and earlier ones lack. */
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
    assertThat(rows(7).healedWith("isolated", true).result()).isEqualTo("unexplained-effect");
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
