package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResetBalanceTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a client that resets only proxied connections, 0, 0, 50, 0",
    "and also 20 direct ones, 40, 0, 50, 20",
    "an observer that resets its connections, 0, 10, 50, 0",
    "a bypass during a long observation, 0, 60, 50, 25",
    "another program beside clients that close normally, 240, 0, 0, 0",
    "a kernel without the counter, -200, 0, 50, 0"
  })
  void resets_before_and_during_a_call_with_five_connections(
      String name, long before, long during, long afterResponse, long expected) {
    var sockets = new AtomicLong(1000);
    var clients = new AtomicLong(3);
    var balance = new ResetBalance(sockets::get, clients::get);

    sockets.addAndGet(before);
    balance.callBegins();
    sockets.addAndGet(during);
    balance.callEnds();
    clients.addAndGet(afterResponse);

    assertThat(balance.unexplained(5)).as(name).isEqualTo(expected);
  }
}
