package dev.ordeal.results;

import dev.ordeal.checkers.Deadline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Creates the deadlines that limit how long a checker may run, measured by this machine's clock.
 * Checkers have no clock of their own.
 */
public final class Deadlines {
  /** The default time limit for checking a history: one minute. */
  public static final Duration STANDARD = Duration.ofMinutes(1);

  private Deadlines() {}

  /** Returns a deadline that expires the given duration from now. */
  public static Deadline in(Duration length) {
    long begin = System.nanoTime();
    long nanos = TimeUnit.NANOSECONDS.convert(length);
    return Deadline.of(length, () -> System.nanoTime() - begin >= nanos);
  }
}
