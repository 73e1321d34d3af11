package dev.ordeal.checkers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Cycle.Reason;
import dev.ordeal.checkers.Cycle.Step;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CycleTest {
  private static final Cycle CYCLE =
      new Cycle(
          List.of(
              new Step(3, Reason.SAW, "p2 saw p1's 1 in x"),
              new Step(5, Reason.ENDED_BEFORE, "p2 had ended when p1 began")));

  @Test
  void a_verdict_carries_its_cycles_and_those_of_its_parts() {
    Verdict part = Verdict.valid().withStats(Map.of(Cycle.STAT, List.of(CYCLE.plain())));
    assertThat(Cycle.in(part)).containsExactly(CYCLE);
    assertThat(Cycle.in(Verdict.compose(Map.of("transactions", part)))).containsExactly(CYCLE);
  }

  @Test
  void data_that_is_not_a_cycle_is_skipped() {
    assertThat(Cycle.in(Verdict.valid().withStats(Map.of(Cycle.STAT, "three")))).isEmpty();
    assertThat(Cycle.in(Verdict.valid())).isEmpty();
  }
}
