package dev.ordeal.workloads;

import java.time.Duration;
import java.util.Collection;

/**
 * A release that waits for evidence that the lock service knows the holder. One rejection is too
 * little: the service may have granted the lock to an acquire whose response is still in flight. So
 * the release waits for the acquires that were in flight at the first rejection, and then for
 * another rejection. All times are in nanoseconds.
 *
 * @param first when the first rejection arrived, or a time in the far future
 * @param timeout how long to wait for those acquires. It is short unless the service was slow or
 *     down, so that the clients of one unreachable node do not stop the handovers.
 */
record DelayedRelease(int process, long first, long timeout) {
  /** The least time between another client's response and the release. */
  private static final long MARGIN = Duration.ofMillis(100).toNanos();

  private static final long LONGEST_TIMEOUT = Duration.ofSeconds(2).toNanos();

  /** Returns the release of a process, which has just become due. */
  static DelayedRelease of(int process) {
    return new DelayedRelease(process, Long.MAX_VALUE - MARGIN, 0);
  }

  /** Returns the state after a rejection. The wait begins again if rejections had stopped. */
  DelayedRelease afterRejection(long invoked, long completed, long previousRejection) {
    long silence = Math.min(completed - previousRejection, LONGEST_TIMEOUT);
    long wait = Math.min(Math.max(silence, completed - invoked), LONGEST_TIMEOUT) + MARGIN;
    return timeout == 0 || silence > timeout ? new DelayedRelease(process, completed, wait) : this;
  }

  /** Returns the state after an indeterminate acquire, which may have caused the rejections. */
  DelayedRelease afterIndeterminate(long invoked, long completed) {
    return timeout > 0 && invoked <= first && completed <= first + timeout ? of(process) : this;
  }

  /** Returns the state after another process has acquired the lock. */
  DelayedRelease afterGrant(long completed) {
    return new DelayedRelease(process, completed, LONGEST_TIMEOUT);
  }

  /** Returns the time before which the release would be too close to another client's response. */
  long earliest() {
    return first + MARGIN;
  }

  /** Returns whether a rejection ends the wait, given when the acquires in flight were invoked. */
  boolean isConfirmedBy(long rejection, Collection<Long> acquires) {
    return rejection >= earliest()
        && (rejection >= first + timeout || acquires.stream().allMatch(time -> time > first));
  }
}
