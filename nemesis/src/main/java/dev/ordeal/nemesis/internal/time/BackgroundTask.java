package dev.ordeal.nemesis.internal.time;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.results.internal.environment.Daemons;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the repeated steps of an active fault without blocking the nemesis. In simulation, each step
 * is a scheduled event, so runs stay deterministic. In real time, the steps run on a dedicated
 * thread.
 */
public final class BackgroundTask {
  private static final int FAILURES_MAX = 5;
  private static final Duration AGAIN = Duration.ofMillis(100);

  private final Cluster cluster;
  private final String name;
  private final Step step;
  private boolean stopped;
  private boolean stepping;
  private int failures;
  private @Nullable Exception failure;

  /** One step of a task. */
  public interface Step {
    /**
     * Runs the step, and returns the delay until the next one, or empty if the task is finished.
     */
    Optional<Duration> take() throws Exception;
  }

  /**
   * Creates a task without starting it.
   *
   * @param name the name of its thread, if it runs in real time
   */
  public BackgroundTask(Cluster cluster, String name, Step step) {
    this.cluster = cluster;
    this.name = name;
    this.step = step;
  }

  /** Schedules the first step after the given delay. This method never runs the step itself. */
  public void begin(Duration first) {
    var time = cluster.capability(VirtualTime.class);
    if (time.isPresent()) {
      schedule(time.get(), first);
      return;
    }
    Daemons.start("ordeal-" + name, () -> runLoop(first));
  }

  private void schedule(VirtualTime time, Duration delay) {
    time.at(time.now() + delay.toNanos(), () -> next().ifPresent(pause -> schedule(time, pause)));
  }

  private void runLoop(Duration first) {
    for (var pause = Optional.of(first); pause.isPresent() && waited(pause.get()); ) {
      pause = next();
    }
  }

  /** Waits, and returns whether the time passed without the task being stopped. */
  private synchronized boolean waited(Duration pause) {
    long deadline = RunClock.nanoTime() + pause.toNanos();
    try {
      for (long left; !stopped && (left = deadline - RunClock.nanoTime()) > 0; ) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException end) {
      return false;
    }
    return !stopped;
  }

  /** A failed step is retried a few times, because another fault may have caused the failure. */
  private Optional<Duration> next() {
    synchronized (this) {
      if (stopped) {
        return Optional.empty();
      }
      stepping = true;
    }
    try {
      var pause = step.take();
      failed(null);
      return pause;
    } catch (Exception failed) {
      return failed(failed) < FAILURES_MAX ? Optional.of(AGAIN) : Optional.empty();
    } finally {
      synchronized (this) {
        stepping = false;
        notifyAll();
      }
    }
  }

  private synchronized int failed(@Nullable Exception why) {
    failure = why;
    failures = why == null ? 0 : failures + 1;
    return failures;
  }

  /** Cancels further steps without waiting for a running one, so a step may call this method. */
  public synchronized void end() {
    stopped = true;
    notifyAll();
  }

  /**
   * Cancels further steps, and waits for a running one. Only the cluster's own timeouts bound the
   * wait.
   */
  public synchronized void stop() {
    end();
    boolean interrupted = false;
    while (stepping) {
      try {
        wait();
      } catch (InterruptedException early) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the last failure if the task gave up after repeated failures. */
  public synchronized Optional<String> givenUp() {
    return failures < FAILURES_MAX ? Optional.empty() : Optional.of(String.valueOf(failure));
  }
}
