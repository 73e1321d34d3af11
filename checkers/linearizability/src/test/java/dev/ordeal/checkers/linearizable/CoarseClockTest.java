package dev.ordeal.checkers.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.bench.OrdinaryLog;
import dev.ordeal.bench.histories.Shape;
import dev.ordeal.bench.histories.Subject;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.models.Independent;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.testing.PropertyTests;
import java.util.Comparator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests histories in which most operations begin in the tick in which their client's last ended.
 */
@Tag("ci")
class CoarseClockTest {
  private static final long MILLISECOND = 1_000_000;

  /** This budget does not suffice for a search of all keys together. */
  private static Validity check(History history) {
    return Linearizable.of(Independent.casRegisters())
        .budget(2_000_000)
        .withoutExplanation()
        .check(history)
        .validity();
  }

  @ParameterizedTest
  @CsvSource({
    "10, 1, 0, 0",
    "1, 1, 0, 0",
    "10, 10, 0, 0",
    "10, 1, 0, 0.05",
    "10, 1, 5, 0",
    "10, 1, 5, 0.05",
    "1, 1, 5, 0.05",
    "1, 1, 5, 0",
    "10, 5, 5, 0.05",
    "10, 10, 5, 0.05",
    "10, 20, 5, 0.05",
    "10, 10, 5, 0",
    "10, 10, 0, 0.05",
    "10, 20, 0, 0.05"
  })
  void an_ordinary_log_is_decided(int keys, int tickMillis, int values, double timeouts) {
    var log = new OrdinaryLog(1_000, 16, keys, tickMillis * MILLISECOND, values, timeouts);
    for (long seed = 1; seed <= 2; seed++) {
      assertThat(check(log.history(seed, false))).as("seed %d", seed).isEqualTo(Validity.VALID);
      assertThat(check(log.history(seed, true))).as("seed %d", seed).isEqualTo(Validity.INVALID);
    }
  }

  /** Some of these histories need an indeterminate write and then an indeterminate cas. */
  @ParameterizedTest
  @ValueSource(ints = {5, 50})
  void a_long_log_with_ticks_of_ten_operations_is_valid(int values) {
    var log = new OrdinaryLog(10_000, 16, 10, 10 * MILLISECOND, values, 0.05);
    var checker = Linearizable.of(Independent.casRegisters());
    for (long seed = 1; seed <= PropertyTests.cases(2); seed++) {
      var verdict = checker.check(log.history(seed, false));
      assertThat(verdict.validity()).as("seed %d", seed).isEqualTo(Validity.VALID);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"counter", "priority-queue", "mutex"})
  void other_models_are_decided_if_each_tick_is_logged_client_by_client(String name) {
    var subject = Subject.named(name);
    for (long seed = 1; seed <= 3; seed++) {
      var shape = new Shape(seed, 500, 16, 1, 0, -1, false, false, true, MILLISECOND);
      var original = subject.history(shape);
      var history = History.builder();
      IntStream.range(0, original.size())
          .mapToObj(original::get)
          .sorted(Comparator.comparingLong(Op::time).thenComparingInt(Op::process))
          .forEachOrdered(history::add);
      var verdict = Linearizable.of(subject.model()).check(history.build());
      assertThat(verdict.validity()).as("seed %d", seed).isEqualTo(Validity.VALID);
    }
  }

  @Test
  void the_order_of_each_client_still_counts_across_keys() {
    var history =
        History.parse(
            """
            1s p0 invoke write [x 1]
            1s p0 ok write [x 1]
            1s p0 invoke read [y nil]
            1s p0 ok read [y nil]
            1s p1 invoke write [y 1]
            1s p1 ok write [y 1]
            1s p1 invoke read [x nil]
            1s p1 ok read [x nil]
            """);
    assertThat(check(history)).isEqualTo(Validity.INVALID);
  }
}
