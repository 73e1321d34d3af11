package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.harness.internal.OwnTime;
import dev.ordeal.harness.internal.interpreter.Progress;
import dev.ordeal.results.internal.environment.Daemons;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A watchdog that interrupts a simulated trial when it makes no progress. A single thread runs the
 * whole simulation, so a client that blocks or loops would stall it forever. The watchdog does not
 * limit the wall-clock duration of the trial. It limits only the time that the simulation thread
 * itself spends without recording an event.
 */
final class HangGuard implements AutoCloseable {
  private final Thread guarded;
  private final Duration timeout;
  private final Supplier<Progress> progress;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread = Daemons.thread("ordeal-hang-guard", this::watch);
  private volatile boolean resting;
  private volatile @Nullable String found;
  private volatile Bounded.@Nullable Hang blockedFault;

  private HangGuard(Thread guarded, Duration timeout, Supplier<Progress> progress) {
    this.guarded = guarded;
    this.timeout = timeout;
    this.progress = progress;
  }

  /** Creates a guard for the calling thread. It is inactive until {@link #start} is called. */
  static HangGuard over(Duration timeout, Supplier<Progress> progress) {
    return new HangGuard(Thread.currentThread(), timeout, progress);
  }

  void start() {
    thread.start();
  }

  private void watch() {
    var stallTime = new OwnTime(guarded, timeout);
    var last = progress.get();
    try {
      while (!closed.await(stallTime.untilNextLook(), TimeUnit.NANOSECONDS)) {
        var now = progress.get();
        if (found == null && (resting || !now.equals(last))) {
          last = now;
          stallTime.reset();
        } else if (stallTime.look() > timeout.toNanos()) {
          interrupt();
        }
      }
    } catch (InterruptedException never) {
      // Nothing interrupts this thread. If something does, the thread simply ends.
    }
  }

  /** Suspends the guard during a call that has its own timeout. */
  <T extends @Nullable Object> T resting(Callable<T> bounded) throws Exception {
    resting = true;
    try {
      return bounded.call();
    } finally {
      resting = false;
    }
  }

  /**
   * Suspends the guard during an op of the nemesis that has its own timeout. If that op hangs, the
   * simulation has stalled: its thread is abandoned, and may still change the nodes.
   */
  <T extends @Nullable Object> T injecting(Callable<T> bounded) throws Exception {
    try {
      return resting(bounded);
    } catch (Bounded.Hang hang) {
      blockedFault = hang;
      throw hang;
    }
  }

  /** Interrupts the guarded thread. Called repeatedly, in case it swallows an interrupt. */
  private synchronized void interrupt() {
    if (closed.getCount() == 0 || resting) {
      return;
    }
    if (found == null) {
      found = Bounded.place(guarded);
    }
    guarded.interrupt();
  }

  /** Stops the guard. It sends no interrupt after this method returns. */
  @Override
  public synchronized void close() {
    closed.countDown();
    if (found != null) {
      // Clear a pending interrupt, which came from this guard.
      Thread.interrupted();
    }
  }

  /**
   * Checks that the guard has not detected a stall.
   *
   * @throws IllegalStateException if it has detected one and is not yet closed
   */
  void check() {
    if (hasFired() && closed.getCount() > 0) {
      throw hang();
    }
  }

  /** Returns whether the guard has detected a stall. */
  boolean hasFired() {
    return found != null || blockedFault != null;
  }

  /** Returns the exception for a stall if this guard caused the interrupt, or else rethrows it. */
  RuntimeException explained(InterruptedException interrupt) throws InterruptedException {
    if (found == null) {
      throw interrupt;
    }
    return hang();
  }

  private IllegalStateException hang() {
    Bounded.Hang fault = blockedFault;
    if (fault != null) {
      return new IllegalStateException(
          fault.finding()
              + ": simulated time does not advance until a fault or a maintenance task returns, so"
              + " it must not block. Send its request without waiting for the response, or"
              + " increase Trial.stepTimeout");
    }
    return new IllegalStateException(
        "the simulation made no progress for "
            + Bounded.text(timeout)
            + " in "
            + found
            + ": one thread runs the whole simulation, so a client must not block. Implement"
            + " AsyncClient, or increase Trial.stepTimeout");
  }
}
