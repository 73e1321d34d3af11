package dev.ordeal.checkers.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.history.Op;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestartCheckTest {
  /** Orders fail from 0.2 s until the kill at 1.7 s. The recovery time is 2 s. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void only_a_stall_of_one_process_counts(boolean hasEarlierCrash) {
    var script = new Script(2_000).effect("rows", Rule.EXACTLY_ONCE, round -> List.of());
    if (hasEarlierCrash) {
      script.kill(900, 950, "n1");
    }
    script.kill(1_700, 1_750, "n1");
    for (int millis = 200; millis < 1_700; millis += 100) {
      script.order(millis, 5_000L + millis, Op.Type.INFO);
    }
    var run = new ActionHistory(script.history());
    assertThat(new RestartCheck(run, run.end().orElseThrow()).evidence().causes())
        .hasSize(hasEarlierCrash ? 0 : 1);
  }
}
