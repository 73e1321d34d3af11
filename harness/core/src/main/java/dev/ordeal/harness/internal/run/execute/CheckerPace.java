package dev.ordeal.harness.internal.run.execute;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Limits the time that a checker takes between the steps of a run. It runs at every check while it
 * is cheap, and otherwise only when the history has grown considerably.
 */
final class CheckerPace {
  /** A checker is cheap while it has taken at most this share of the run, and its warm-up. */
  private static final double SHARE = 0.1;

  private static final Duration WARM_UP = Duration.ofSeconds(1);
  private static final double GROWTH = 1.2;

  private final LongSupplier clock;
  private final long start;
  private long spent;
  private int lastSize;
  private boolean isStopped;

  /** Begins a run. On a virtual clock every checker is cheap, which keeps the run reproducible. */
  CheckerPace(LongSupplier clock) {
    this.clock = clock;
    this.start = clock.getAsLong();
  }

  /** Returns the result of a test on a history of this size, or false if it is not due. */
  boolean testIfDue(int size, BooleanSupplier test) {
    long now = clock.getAsLong();
    boolean isCheap = spent <= WARM_UP.toNanos() + SHARE * (now - start);
    if (isStopped || (!isCheap && size < GROWTH * lastSize)) {
      return false;
    }
    boolean result = test.getAsBoolean();
    spent += clock.getAsLong() - now;
    lastSize = size;
    return result;
  }

  /** Omits all further tests. */
  void stop() {
    isStopped = true;
  }
}
