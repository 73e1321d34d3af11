package dev.ordeal.harness.internal.run.execute;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalDeadlineTest {
  @ParameterizedTest
  @CsvSource({
    "1, 300, 20, false",
    "4, 300, 80, false",
    "4, 20, 20, false",
    "16, 300, 300, false",
    "16, 80, 80, true"
  })
  void a_busy_machine_stretches_only_the_default_recovery_time(
      int slowdown, int cap, int end, boolean isSlow) {
    var settings =
        new FinalHeal(
            List.of("n1"),
            ofSeconds(20),
            ofSeconds(cap),
            Thresholds.LONGEST_TIMEOUT,
            Optional.empty(),
            List.of());
    var deadline =
        new FinalDeadline(
            History.of(List.of()),
            settings,
            time -> time.multipliedBy(slowdown),
            new FinalDeadline.Violations(() -> false, false));
    var clients = ProcessSet.of(1, false);

    long now = 0;
    Generator waiting = deadline.limit(Generators.sleep(Duration.ofHours(1)));
    while (waiting.next(new Context(now, clients, clients, 1))
        instanceof Generator.Pending pending) {
      now = pending.wake();
      waiting = pending.rest();
    }

    assertThat(Duration.ofNanos(now)).isEqualTo(ofSeconds(end));
    assertThat(deadline.window().isSlow()).isEqualTo(isSlow);
  }
}
