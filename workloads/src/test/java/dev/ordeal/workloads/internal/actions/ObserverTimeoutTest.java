package dev.ordeal.workloads.internal.actions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObserverTimeoutTest {
  @ParameterizedTest
  @CsvSource({"1, 0, 1", "4, 0, 4", "1, 1, 12"})
  void a_busy_machine_or_a_response_extends_the_wait(int slowdown, int responses, int rounds) {
    var waits = new AtomicLong();
    var hung =
        new FutureTask<String>(() -> "") {
          @Override
          public String get(long time, TimeUnit unit) throws TimeoutException {
            waits.incrementAndGet();
            throw new TimeoutException();
          }
        };
    var timeout = new ObserverTimeout(Duration.ofNanos(1), limit -> limit.multipliedBy(slowdown));

    assertThatThrownBy(() -> timeout.await(hung, () -> responses * waits.get()))
        .isInstanceOf(TimeoutException.class);
    assertThat(waits).hasValue(rounds);
  }
}
