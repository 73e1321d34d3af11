package dev.ordeal.harness.internal.run.execute;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckerPaceTest {
  @ParameterizedTest
  @CsvSource({"20, 150, 150", "2000, 20, 25"})
  void only_an_expensive_checker_skips_checks(long millis, int least, int most) {
    var clock = new AtomicLong();
    var pace = new CheckerPace(clock::get);
    int runs = 0;
    for (int check = 1; check <= 150; check++) {
      clock.addAndGet(300_000_000);
      runs += pace.testIfDue(100 * check, () -> clock.addAndGet(millis * 1_000_000) > 0) ? 1 : 0;
    }
    assertThat(runs).isBetween(least, most);
  }
}
