package dev.ordeal.harness.internal.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import org.junit.jupiter.api.Test;

class ProgressCounterTest {
  @Test
  void observations_advance_the_time_but_are_not_counted() {
    var counter = new ProgressCounter();
    History.parse("1s p0 invoke order\n2s p1 invoke observe:rows\n3s p1 ok observe:rows")
        .forEach(counter::count);
    assertThat(counter.progress()).isEqualTo(new Progress(3_000_000_000L, 1, 0, 0, 0, 0));
  }
}
