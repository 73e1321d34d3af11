package dev.ordeal.checkers.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that actions without a declared effect must notice an outage of some dependency. */
class ReachCheckTest {
  @ParameterizedTest
  @CsvSource({
    "[], 1.110s p0 ok, 1",
    "[], 1.110s p0 fail, 0",
    "[], 1.900s p0 info, 0",
    "[db], 1.110s p0 ok, 0"
  })
  void a_failure_shows_that_an_action_uses_a_dependency(String exempt, String end, int findings) {
    String history =
        """
        0.000s nemesis invoke agenda service app, exempt %1$s
        0.000s nemesis info agenda service app, exempt %1$s
        1.000s nemesis invoke partition id a
        1.000s nemesis info partition id a bit true
        1.100s p0 invoke order 1
        %2$s order
        2.000s nemesis invoke heal
        2.000s nemesis info heal
        """;
    var run = new ActionHistory(History.parse(history.formatted(exempt, end)));
    assertThat(ReachCheck.evidence(run).causes()).hasSize(findings);
  }
}
