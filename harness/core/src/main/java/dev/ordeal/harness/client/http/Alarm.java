package dev.ordeal.harness.client.http;

import dev.ordeal.harness.internal.time.RunClock;

/** Interrupts a blocking call of the thread that has set it. */
final class Alarm {
  private final Thread thread = Thread.currentThread();
  private boolean isCancelled;
  private boolean hasRung;

  private Alarm() {}

  /** Sets an alarm for this thread, by the {@link RunClock}. */
  static Alarm after(long nanos) {
    var alarm = new Alarm();
    RunClock.after(nanos, alarm::ring);
    return alarm;
  }

  private synchronized void ring() {
    // An interrupt of another origin must not be mistaken for this one.
    if (!isCancelled && !thread.isInterrupted()) {
      hasRung = true;
      thread.interrupt();
    }
  }

  /** Returns whether the alarm has rung, and clears its interrupt. Call it on the same thread. */
  synchronized boolean cancel() {
    if (hasRung && !isCancelled) {
      Thread.interrupted();
    }
    isCancelled = true;
    return hasRung;
  }
}
