package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResetBalanceTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a client that resets each proxied connection, 200, 50, 0, 0",
    "and also 20 direct ones, 240, 50, 0, 20",
    "which are those of observers, 240, 50, 20, 0",
    "another program beside a pool, 240, 2, 0, 0",
    "another program beside connections that close normally, 100, 50, 0, 0"
  })
  void resets_in_one_second(String name, long sockets, long proxied, long direct, long expected) {
    var balance = new ResetBalance();
    balance.add(0, 1000, 7, 3);

    balance.add(Duration.ofSeconds(1).toNanos(), 1000 + sockets, 7 + proxied, 3 + direct);

    assertThat(balance.unexplained()).as(name).isEqualTo(expected);
  }
}
