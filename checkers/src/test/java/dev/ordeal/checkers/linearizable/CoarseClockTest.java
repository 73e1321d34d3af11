package dev.ordeal.checkers.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.bench.OrdinaryLog;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.models.Independent;
import dev.ordeal.history.History;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests histories in which most operations begin in the tick in which their client's last ended.
 */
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
    "1, 1, 5, 0.05"
  })
  void an_ordinary_log_is_decided(int keys, int tickMillis, int values, double timeouts) {
    var log = new OrdinaryLog(1_000, 16, keys, tickMillis * MILLISECOND, values, timeouts);
    for (long seed = 1; seed <= 2; seed++) {
      assertThat(check(log.history(seed, false))).as("seed %d", seed).isEqualTo(Validity.VALID);
      assertThat(check(log.history(seed, true))).as("seed %d", seed).isEqualTo(Validity.INVALID);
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
