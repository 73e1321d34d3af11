package dev.ordeal.harness.internal.run.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.history.Op;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UntilFaultsEndTest {

  private static UntilFaultsEnd after(Generator generator, String f, Map<String, String> value) {
    var processes = ProcessSet.of(1, false);
    var completion = new Op(0, 0, Op.NEMESIS, Op.Type.INFO, f, value, null);
    return (UntilFaultsEnd) generator.update(new Context(0, processes, processes, 1), completion);
  }

  @ParameterizedTest
  @ValueSource(strings = {"watch", "restart", "kill"})
  void the_clients_wait_for_the_crash_even_if_the_hit_overtakes_an_earlier_step(String step) {
    var running = new UntilFaultsEnd(Generators.nothing(), Generators.nothing(), false);
    var hit = after(running, "hit", Map.of("timing", "isolated"));
    var watched = after(hit, step, Map.of());

    assertThat(watched.isPaused()).isTrue();
    assertThat(after(watched, "kill", Map.of("at", "a point")).isPaused()).isFalse();
    assertThat(after(watched, "points", Map.of()).isPaused()).as("no crash came").isFalse();
  }
}
