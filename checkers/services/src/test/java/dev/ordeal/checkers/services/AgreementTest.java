package dev.ordeal.checkers.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import org.junit.jupiter.api.Test;

class AgreementTest {
  @Test
  void a_missing_decision_that_was_not_requested_again_is_inconclusive() {
    var history =
        History.parse(
            """
            0.1s p0 invoke decide [7 a]
            0.2s p0 ok decide [7 a]
            1.0s nemesis invoke heal {clients [n1 n2] recovery-ms 10000}
            1.0s nemesis info heal
            1.1s p1 invoke decide [7 b]
            1.2s p1 ok decide [7 nil]
            10.9s p0 invoke decide [7 c]
            11.0s p0 ok decide [7 a]
            """);

    var verdict = ServiceCheckers.decisions().check(history);

    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains("whether a decision is lost", "raise Trial.recovery");
  }
}
