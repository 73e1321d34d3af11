package dev.ordeal.workloads;

import java.time.Duration;
import java.util.Collection;

/**
 * A release that waits for evidence that the lock service knows the holder. One rejection is too
 * little: the service may have granted the lock to an acquire whose response is still in flight. So
 * the release waits for the acquires that were in flight at the first rejection, and then for
 * another rejection. All times are in nanoseconds.
 *
 * @param due when the wait began
 * @param first when the first rejection arrived, or a time in the far future
 * @param timeout how long to wait for those acquires. It is short unless the service was slow or
 *     down, so that the clients of one unreachable node do not stop the handovers.
 */
record DelayedRelease(int process, long due, long first, long timeout) {
  /** The least time between another client's response and the release. */
  static final long MARGIN = Duration.ofMillis(100).toNanos();

  private static final long LONGEST_TIMEOUT = Duration.ofSeconds(2).toNanos();

  /** Returns the release of a process, whose wait begins now. */
  static DelayedRelease of(int process, long now) {
    return new DelayedRelease(process, now, Long.MAX_VALUE / 2, 0);
  }

  /** Returns the state after a rejection. The wait begins again if rejections had stopped. */
  DelayedRelease afterRejection(long invoked, long completed, long previousRejection) {
    long silence = Math.min(completed - previousRejection, LONGEST_TIMEOUT);
    long wait = Math.min(Math.max(silence, completed - invoked), LONGEST_TIMEOUT) + MARGIN;
    return timeout == 0 || silence > timeout
        ? new DelayedRelease(process, due, completed, wait)
        : this;
  }

  /** Returns the state after an indeterminate acquire, which may have caused the rejections. */
  DelayedRelease afterIndeterminate(long invoked, long completed) {
    return timeout > 0 && invoked <= first && completed <= first + timeout
        ? of(process, due)
        : this;
  }

  /** Returns the state after another process has acquired the lock. */
  DelayedRelease afterGrant(long completed) {
    return new DelayedRelease(process, due, completed, LONGEST_TIMEOUT);
  }

  /** Returns the time before which the release would be too close to another client's response. */
  long earliest() {
    return first + MARGIN;
  }

  /**
   * Returns whether a rejection ends the wait.
   *
   * @param hold for how long the rejections must have lasted
   * @param acquires when the acquires in flight were invoked
   */
  boolean isConfirmedBy(long rejection, long hold, Collection<Long> acquires) {
    return rejection >= first + Math.max(MARGIN, hold)
        && (rejection >= first + timeout || acquires.stream().allMatch(time -> time > first));
  }
}
