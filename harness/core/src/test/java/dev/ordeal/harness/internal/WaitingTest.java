package dev.ordeal.harness.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that an interrupt does not cut short the waits of {@link Waiting}, and that the interrupt
 * status is preserved.
 */
class WaitingTest {
  private static final long MOMENT = TimeUnit.MILLISECONDS.toNanos(20);

  @BeforeEach
  void interrupt() {
    Thread.currentThread().interrupt();
  }

  @AfterEach
  void the_interrupt_is_kept() {
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void a_wait_lasts_until_its_timeout() {
    long start = System.nanoTime();
    assertThat(Waiting.uninterruptibly(MOMENT, new CountDownLatch(1)::await)).isFalse();
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(MOMENT);
  }

  @Test
  void a_pause_is_not_cut_short() {
    long start = System.nanoTime();
    Waiting.pause(Duration.ofNanos(MOMENT));
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(MOMENT);
  }

  @Test
  void a_task_returns_or_times_out() throws Exception {
    assertThat(Waiting.get(CompletableFuture.completedFuture("done"), MOMENT)).isEqualTo("done");
    assertThatThrownBy(() -> Waiting.get(new CompletableFuture<>(), MOMENT))
        .isInstanceOf(TimeoutException.class);
  }
}
