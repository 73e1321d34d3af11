package dev.ordeal.results.report.internal.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.history.internal.Notation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PageAnomaliesTest {
  @Test
  void completions_without_their_invocations_are_separate_bars() {
    var history = Notation.parse("p0 invoke a\np0 ok a 1\np0 invoke b\np0 ok b 2");
    var anomaly = new Anomaly("lost-effect", "", List.of(history.get(1), history.get(3)));

    assertThat(PageAnomalies.bars(anomaly, Optional.empty()))
        .extracting(bar -> bar.get("f"))
        .containsExactly("a", "b");
  }
}
