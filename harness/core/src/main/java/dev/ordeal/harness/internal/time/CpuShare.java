package dev.ordeal.harness.internal.time;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Measures how busy the machine is. Unlike the load average, this respects CPU quotas. */
public final class CpuShare {
  private static final long SAMPLE = Duration.ofMillis(200).toNanos();

  private CpuShare() {}

  /** Returns whether the machine is busy now. */
  public static boolean isBusy() {
    return slowdown() >= Thresholds.BUSY_SLOWDOWN;
  }

  /** Returns a timeout, multiplied by the slowdown if the machine is busy now. */
  public static Duration stretched(Duration timeout) {
    double factor = slowdown();
    return factor < Thresholds.BUSY_SLOWDOWN
        ? timeout
        : Duration.ofMillis(Math.round(factor * timeout.toMillis()));
  }

  /** Like {@link #stretched}, for a timeout that the user has set, and so with a limit. */
  public static Duration stretchedModerately(Duration timeout) {
    return Collections.min(
        List.of(stretched(timeout), timeout.multipliedBy(Thresholds.MOST_STRETCH)));
  }

  /**
   * Computes for 200 ms, and returns the elapsed time divided by the CPU time that this thread got.
   * Returns 1 if the JVM cannot measure that.
   */
  public static double slowdown() {
    var threads = ManagementFactory.getThreadMXBean();
    long before =
        threads.isCurrentThreadCpuTimeSupported() ? threads.getCurrentThreadCpuTime() : -1;
    if (before < 0) {
      return 1;
    }
    long began = System.nanoTime();
    long elapsed = 0;
    while (elapsed < SAMPLE) {
      elapsed = System.nanoTime() - began;
    }
    return (double) elapsed / Math.max(elapsed / 100, threads.getCurrentThreadCpuTime() - before);
  }
}
