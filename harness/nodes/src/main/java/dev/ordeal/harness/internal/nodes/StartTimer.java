package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.internal.time.RunClock;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Measures the time that counts towards the start timeout of a cluster's nodes, which this class
 * calls <em>quiet</em> time. A starting node may depend on the network and on other nodes. Time
 * during a fault therefore does not count, and the measurement restarts when the last fault is
 * healed or when another node becomes ready. Instants are those of {@link RunClock#nanoTime}.
 */
final class StartTimer {

  private long changed = RunClock.nanoTime();
  private boolean hasFaults;
  private @Nullable Duration recovery;
  private UnaryOperator<Duration> stretch = UnaryOperator.identity();

  synchronized void reset() {
    changed = RunClock.nanoTime();
  }

  synchronized void faultsActive(boolean active) {
    if (recovery == null && hasFaults != active) {
      hasFaults = active;
      reset();
    }
  }

  synchronized boolean hasFaults() {
    return hasFaults;
  }

  /**
   * Begins the final heal.
   *
   * @param isChange whether it changes the conditions of a start, so that the measurement restarts
   */
  synchronized void beginFinalHeal(Duration recoveryTime, boolean isChange) {
    recovery = recoveryTime;
    hasFaults = false;
    if (isChange) {
      reset();
    }
  }

  synchronized void stretchRecovery(UnaryOperator<Duration> once) {
    stretch = once;
  }

  synchronized void endTrial() {
    stretch = UnaryOperator.identity();
    recovery = null;
    hasFaults = false;
  }

  synchronized boolean isFinalHeal() {
    return recovery != null;
  }

  /** Returns whether all time since an instant was quiet. */
  synchronized boolean isQuietSince(long instant) {
    return !hasFaults && instant - changed >= 0;
  }

  /** Returns whether a whole start timeout of quiet time has passed since an instant. */
  boolean isTimedOut(long since, Duration timeout) {
    return quiet(since).compareTo(timeout) > 0;
  }

  /** Returns whether, in the final heal, the recovery time has passed as well. */
  synchronized boolean isRecoveryOver(long since, Duration timeout) {
    if (recovery != null && isTimedOut(since, limit(timeout))) {
      recovery = stretch.apply(recovery);
      stretch = UnaryOperator.identity();
    }
    return recovery != null && quiet(since).compareTo(limit(timeout)) > 0;
  }

  /** Returns how long a node that runs has to become ready. */
  synchronized Duration limit(Duration timeout) {
    return recovery == null ? timeout : timeout.plus(recovery);
  }

  private synchronized Duration quiet(long since) {
    long now = RunClock.nanoTime();
    return Duration.ofNanos(hasFaults ? 0 : Math.min(now - since, now - changed));
  }
}
