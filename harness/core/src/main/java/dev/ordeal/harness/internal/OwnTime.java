package dev.ordeal.harness.internal;

import dev.ordeal.harness.internal.time.RunClock;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;

/**
 * Measures how long a thread has been running or blocked, to detect hangs. Time that the thread
 * spent waiting for a CPU on an overloaded machine does not count.
 *
 * <p>The caller must take samples regularly. If the thread is blocked, one sample adds at most two
 * sampling intervals to the total, because an overloaded machine delays the sampling thread too.
 */
public final class OwnTime {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final long MOST_NANOS = Duration.ofSeconds(1).toNanos();
  private static final int LOOKS = 20;

  private final Thread thread;
  private final long look;
  private long lastLook = RunClock.nanoTime();
  private long lastWork;
  private long sum;

  /**
   * Starts measuring now.
   *
   * @param timeout the timeout, which determines the sampling interval
   */
  public OwnTime(Thread thread, Duration timeout) {
    this.thread = thread;
    this.look = Math.min(MOST_NANOS, Math.max(1_000, timeout.toNanos() / LOOKS));
    this.lastWork = work();
  }

  /** Returns the sampling interval in nanoseconds. */
  public long untilNextLook() {
    return look;
  }

  /** Restarts the measurement from zero. */
  public void reset() {
    lastLook = RunClock.nanoTime();
    lastWork = work();
    sum = 0;
  }

  /** Takes a sample, and returns the total in nanoseconds. */
  public long look() {
    long now = RunClock.nanoTime();
    long passed = now - lastLook;
    long work = work();
    sum +=
        switch (thread.getState()) {
          case WAITING, TIMED_WAITING, BLOCKED -> Math.min(passed, 2 * look);
          default -> work < 0 ? passed : Math.min(passed, work - lastWork);
        };
    lastLook = now;
    lastWork = work;
    return sum;
  }

  /** Returns the thread's CPU time in nanoseconds, or a negative value if it is unavailable. */
  private long work() {
    return THREADS.isThreadCpuTimeSupported() ? THREADS.getThreadCpuTime(thread.threadId()) : -1;
  }
}
