package dev.ordeal.harness.internal.time;

import dev.ordeal.results.internal.environment.Daemons;
import dev.ordeal.results.internal.environment.Setting;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The clock of histories and timeouts. It is {@link System#nanoTime}, except that it is paused
 * while a debugger suspends a thread of this JVM or of a node. No timeout that is measured with it
 * can expire at a breakpoint. All runs in this JVM share it.
 */
public final class RunClock {
  /** How often a debugged JVM is examined for suspended threads. */
  public static final Duration POLL = Duration.ofMillis(50);

  /** If the watching thread misses this much time, the debugger has suspended all threads. */
  private static final long SUSPENDED_NANOS = 10 * POLL.toNanos();

  private static final boolean IS_DEBUGGED =
      ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
          .anyMatch(
              option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp"));

  private static final Set<Object> HOLDERS = ConcurrentHashMap.newKeySet();
  private static volatile boolean canStop = IS_DEBUGGED;
  private static long lastReading = System.nanoTime();
  private static long stoppedNanos;

  static {
    if (IS_DEBUGGED) {
      Daemons.thread("ordeal-debugger-watch", RunClock::watchThisJvm).start();
    }
  }

  private RunClock() {}

  /** Returns the time in nanoseconds. It must not be compared with {@link System#nanoTime}. */
  public static long nanoTime() {
    return canStop ? read() : System.nanoTime();
  }

  /**
   * Runs a task that mostly waits, and may call the user's code, in a new thread. That thread is
   * virtual unless this JVM is debugged, because the JVM does not list suspended virtual threads.
   */
  public static void startWatched(String name, Runnable task) {
    if (IS_DEBUGGED) {
      Daemons.start(name, task);
    } else {
      Daemons.startVirtual(name, task);
    }
  }

  /** Returns whether a debugger may stop this clock. */
  public static boolean isDebugging() {
    return IS_DEBUGGED || Setting.DEBUG.find().isPresent();
  }

  /**
   * Returns a measurement during which this clock did not stop. One during which it did is
   * repeated.
   */
  public static <T> T measure(Supplier<T> measurement) {
    while (true) {
      awaitRunning();
      Duration before = stopped();
      T result = measurement.get();
      // A debugger also suspends threads for a moment when classes load.
      if (stopped().minus(before).compareTo(POLL.multipliedBy(2)) < 0
          || Thread.currentThread().isInterrupted()) {
        return result;
      }
    }
  }

  /** Runs a task when a time of this clock has passed. */
  public static void after(long nanos, Runnable task) {
    long deadline = nanoTime() + nanos;
    CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
        .execute(() -> {
          long left = remaining(deadline);
          if (left == 0) {
            task.run();
          } else {
            after(left, task);
          }
        });
  }

  /** Returns the result of a task as {@link Future#get(long, TimeUnit)} does, by this clock. */
  public static <T extends @Nullable Object> T get(Future<T> task, long nanos)
      throws InterruptedException, ExecutionException, TimeoutException {
    long deadline = nanoTime() + nanos;
    for (long left = nanos; ; ) {
      try {
        return task.get(left, TimeUnit.NANOSECONDS);
      } catch (TimeoutException expired) {
        left = remaining(deadline);
        if (left == 0) {
          throw expired;
        }
      }
    }
  }

  /** Returns the nanoseconds that are still to wait after a wait for a deadline has timed out. */
  private static long remaining(long deadline) {
    long left = canStop ? Math.max(0, deadline - read()) : 0;
    return left == 0 || HOLDERS.isEmpty() ? left : Math.max(left, POLL.toNanos());
  }

  /** Returns once the clock runs, or the thread is interrupted. The interrupt status is kept. */
  public static void awaitRunning() {
    while (!HOLDERS.isEmpty() && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /** Records whether a holder stops the clock. It runs when none does. */
  public static synchronized void hold(Object holder, boolean isHeld) {
    read();
    canStop = true;
    if (isHeld) {
      HOLDERS.add(holder);
    } else {
      HOLDERS.remove(holder);
    }
  }

  /** Returns for how long the clock has stood still in total. */
  public static synchronized Duration stopped() {
    read();
    return Duration.ofNanos(stoppedNanos);
  }

  private static synchronized long read() {
    long now = System.nanoTime();
    if (!HOLDERS.isEmpty() || (IS_DEBUGGED && now - lastReading > SUSPENDED_NANOS)) {
      stoppedNanos += now - lastReading;
    }
    lastReading = now;
    return now - stoppedNanos;
  }

  private static void watchThisJvm() {
    var threads = ManagementFactory.getThreadMXBean();
    while (true) {
      hold(
          threads,
          Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
              .anyMatch(one -> one != null && one.isSuspended()));
      LockSupport.parkNanos(POLL.toNanos());
    }
  }
}
