package dev.ordeal.workloads;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides whether a lock service is down, from the results of acquires.
 *
 * <p>A service that rejected most waiting clients before the first fault is down once it stops
 * rejecting them. Other services may let their clients block or time out for as long as the lock is
 * held. They are down only while no waiting client can connect.
 *
 * @param polling the slots of the clients that were rejected before the first fault, while another
 *     held the lock
 * @param resumed when the current series of rejections began
 * @param rejected when an acquire was last rejected
 * @param unconnected the slots of the clients that have failed to connect since any last connected
 * @param refused when a client last failed to connect
 */
record LockAvailability(
    Set<Integer> polling, long resumed, long rejected, Set<Integer> unconnected, long refused) {
  static final LockAvailability UNKNOWN = new LockAvailability(Set.of(), 0, 0, Set.of(), 0);

  /** For this long, a rejection shows that the service is up. A waiting client retries sooner. */
  private static final Duration FRESH = Duration.ofMillis(200);

  /** The first rejections after an outage can overtake the response to a grant by this much. */
  private static final Duration OVERTAKING = Duration.ofMillis(100);

  /** After this time without a failure to connect, clients are waiting for the lock again. */
  private static final Duration SILENCE = Duration.ofSeconds(1);

  /** Returns the state after the completion of an acquire. */
  LockAvailability after(Op acquire, int slot, boolean showsPolling) {
    if (acquire.cause() == FailureCause.NOT_SENT) {
      return new LockAvailability(
          polling, resumed, rejected, with(unconnected, slot), acquire.time());
    }
    if (acquire.cause() == FailureCause.REJECTED) {
      long now = acquire.time();
      return new LockAvailability(
          showsPolling ? with(polling, slot) : polling,
          isRejecting(now) ? resumed : now,
          now,
          Set.of(),
          refused);
    }
    return new LockAvailability(polling, resumed, rejected, Set.of(), refused);
  }

  /**
   * Returns until when the service counts as down, unless another acquire completes.
   *
   * @param disturbed when the nemesis last acted
   * @param waiting the number of clients that do not hold the lock
   * @return at most {@code now} if the service is up
   */
  long downUntil(long now, long disturbed, int waiting) {
    if (2 * polling.size() > waiting) {
      return isRejecting(now)
          ? resumed + OVERTAKING.toNanos()
          : disturbed + Thresholds.LONGEST_TIMEOUT.toNanos();
    }
    return waiting > 0 && unconnected.size() >= waiting ? refused + SILENCE.toNanos() : now;
  }

  private boolean isRejecting(long now) {
    return now - rejected < FRESH.toNanos();
  }

  private static Set<Integer> with(Set<Integer> slots, int slot) {
    var more = new HashSet<>(slots);
    more.add(slot);
    return more;
  }
}
