package dev.ordeal.workloads.internal.actions;

import dev.ordeal.harness.internal.time.CpuShare;
import dev.ordeal.harness.internal.time.RunClock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Limits how long an observation may go without a response.
 *
 * @param stretch extends the limit on a busy machine, where an abandoned observation would only add
 *     to the server's work
 */
record ObserverTimeout(Duration limit, UnaryOperator<Duration> stretch) {
  private static final ObserverTimeout DEFAULT =
      new ObserverTimeout(Duration.ofSeconds(5), CpuShare::stretchedModerately);

  /**
   * An observation may take this many limits while responses keep arriving, or the machine is busy.
   */
  private static final int MOST_ROUNDS = 12;

  /** A limit that the user has set is never stretched. */
  static ObserverTimeout of(Optional<Duration> configured) {
    return configured
        .map(limit -> new ObserverTimeout(limit, UnaryOperator.identity()))
        .orElse(DEFAULT);
  }

  /** Returns the result of an observation, given the count of its responses. */
  <T> T await(FutureTask<T> task, LongSupplier responses)
      throws InterruptedException, ExecutionException, TimeoutException {
    int idle = 0;
    for (int round = 1; ; round++) {
      long before = responses.getAsLong();
      try {
        return RunClock.get(task, limit.toNanos());
      } catch (TimeoutException late) {
        idle = responses.getAsLong() == before ? idle + 1 : 0;
        if (round == MOST_ROUNDS || (idle > 0 && idle >= stretch.apply(limit).dividedBy(limit))) {
          throw late;
        }
      }
    }
  }
}
