package dev.ordeal.workloads;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import java.time.Duration;

/**
 * How long a lock is held after a crash. The checker needs a hold that is far longer than the
 * handover that follows it. Times are in nanoseconds.
 *
 * @param usual the length that suits the slowest handover before the first fault
 * @param planned the length of the next hold
 * @param crashes how many crashes the current hold has met
 * @param longestGap the longest time between a restart and a crash during the current hold
 * @param isFirst whether no hold across a crash has ended yet. Blocked clients need two such holds,
 *     so the first must end before the last crash.
 */
record CrashHold(long usual, long planned, int crashes, long longestGap, boolean isFirst) {
  /** No round number, because a grace period is one, and must not end with the hold. */
  private static final long SHORTEST = Duration.ofMillis(1_270).toNanos();

  private static final long LONGEST_USUAL = Duration.ofMillis(4_270).toNanos();

  /** After this many crashes a hold is cut short, so that later crashes meet other grants. */
  private static final int MOST_CRASHES = 4;

  static final CrashHold FIRST = new CrashHold(SHORTEST, SHORTEST, 0, 0, true);

  /**
   * Returns the length of the current hold.
   *
   * @param isUncertain whether the release may meet a service or a holder that is not ready
   * @param isFinal whether no further crash follows
   */
  long length(boolean isUncertain, boolean isFinal) {
    long uncertain = isFirst ? 3 * SHORTEST : planned + Math.min(2 * planned, LONGEST_USUAL);
    long full = isUncertain ? Math.max(planned, uncertain) : planned;
    int excess = crashes - (isFirst ? MOST_CRASHES / 2 : MOST_CRASHES);
    // Holds that are cut short alternate in length too.
    double share = Math.pow(0.75, excess + (planned > usual ? 2 : 1));
    return isFinal || excess < 0 ? full : Math.min(full, (long) (longestGap * share));
  }

  /** Returns the state after a crash has begun, some time after the previous restart. */
  CrashHold afterCrash(long gap) {
    return new CrashHold(
        usual, planned, crashes + 1, crashes == 0 ? 0 : Math.max(longestGap, gap), isFirst);
  }

  /** Returns the state after a handover before any fault. One after a restart is slower. */
  CrashHold afterUsual(long handover) {
    long enough = Math.min(LONGEST_USUAL, handover * Thresholds.HANDOVER_DIVISOR * 4);
    return new CrashHold(Math.max(usual, enough), Math.max(usual, enough), 0, 0, true);
  }

  /**
   * Returns the state after the handover that ends a hold across a crash. The next hold outlasts a
   * slow handover. It always has another length, so an outage cannot end with both by chance.
   */
  CrashHold afterHold(long held, long handover) {
    long next = planned > usual ? Math.max(usual, planned * 4 / 5) : usual * 5 / 4;
    boolean wasSlow = handover * Thresholds.HANDOVER_DIVISOR > held;
    return new CrashHold(
        usual, wasSlow ? Math.max(next, (held + handover) * 3 / 2) : next, 0, 0, false);
  }

  /** Returns the state after any other grant. */
  CrashHold afterGrant() {
    return new CrashHold(usual, planned, 0, 0, isFirst);
  }
}
