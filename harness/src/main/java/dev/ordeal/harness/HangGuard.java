package dev.ordeal.harness;

import dev.ordeal.harness.internal.OwnTime;
import dev.ordeal.harness.interpreter.Progress;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Interrupts a trial in virtual time that stands still: one thread does everything there, so that a
 * client that blocks, or never comes to an end, would hold it for ever. How long a trial takes on
 * the wall says nothing; only what its thread itself spends without a new event does.
 */
final class HangGuard implements AutoCloseable {
  private final Thread guarded;
  private final Duration patience;
  private final Supplier<Progress> progress;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread = new Thread(this::watch, "ordeal-hang-guard");
  private volatile boolean resting;
  private volatile @Nullable String found;

  private HangGuard(Thread guarded, Duration patience, Supplier<Progress> progress) {
    this.guarded = guarded;
    this.patience = patience;
    this.progress = progress;
  }

  /** For the thread that calls this; it watches nobody before it is told to. */
  static HangGuard over(Duration patience, Supplier<Progress> progress) {
    return new HangGuard(Thread.currentThread(), patience, progress);
  }

  /** Begins to watch. */
  void start() {
    thread.setDaemon(true);
    thread.start();
  }

  private void watch() {
    var stood = new OwnTime(guarded, patience);
    var last = progress.get();
    try {
      while (!closed.await(stood.untilNextLook(), TimeUnit.NANOSECONDS)) {
        var now = progress.get();
        if (found == null && (resting || !now.equals(last))) {
          last = now;
          stood.reset();
        } else if (stood.look() > patience.toNanos()) {
          interrupt();
        }
      }
    } catch (InterruptedException never) {
      // Nobody interrupts it; the end is the same.
    }
  }

  /** Leaves the trial alone while it waits for what has a bound of its own. */
  <T extends @Nullable Object> T resting(Callable<T> bounded) throws Exception {
    resting = true;
    try {
      return bounded.call();
    } finally {
      resting = false;
    }
  }

  /** Again and again: who swallows an interrupt and blocks once more is interrupted once more. */
  private synchronized void interrupt() {
    if (closed.getCount() == 0 || resting) {
      return;
    }
    if (found == null) {
      found = Bounded.place(guarded);
    }
    guarded.interrupt();
  }

  /** Ends it; afterwards it interrupts nobody. */
  @Override
  public synchronized void close() {
    closed.countDown();
    if (found != null) {
      // An interrupt that nobody has taken yet was this one's.
      Thread.interrupted();
    }
  }

  /**
   * Goes on only if the trial does not hang.
   *
   * @throws IllegalStateException if it was found to, before this was closed
   */
  void check() {
    if (found != null && closed.getCount() > 0) {
      throw hang();
    }
  }

  /** Whether it has found the trial to stand still. */
  boolean hasFired() {
    return found != null;
  }

  /** What interrupted the trial: this, or somebody else. */
  RuntimeException explained(InterruptedException interrupt) throws InterruptedException {
    if (found == null) {
      throw interrupt;
    }
    return hang();
  }

  private IllegalStateException hang() {
    return new IllegalStateException(
        "the trial stood still for "
            + Bounded.text(patience)
            + " in "
            + found
            + ": in virtual time one thread does everything, so a client must not block (be an"
            + " AsyncClient); or allow it more by Trial.stepTimeout");
  }
}
