package dev.ordeal.harness.internal;

import dev.ordeal.harness.internal.time.RunClock;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Uninterruptible waits that preserve the interrupt status. Faults must be healed and clusters
 * closed even after an interrupt.
 */
public final class Waiting {

  private Waiting() {}

  /** A timed wait that returns whether its condition was met. */
  public interface Wait {
    /** Waits once. */
    boolean await(long time, TimeUnit unit) throws InterruptedException;
  }

  /** A timed wait that returns a result or throws. */
  private interface Attempt<T extends @Nullable Object, A extends Exception, B extends Exception> {
    T await(long time, TimeUnit unit) throws InterruptedException, A, B;
  }

  /** Waits uninterruptibly, and returns whether the condition was met in time. */
  public static boolean uninterruptibly(long nanos, Wait wait) {
    return Waiting.<Boolean, RuntimeException, RuntimeException>retryOnInterrupt(
        nanos, wait::await);
  }

  /** Like {@link Future#get(long, TimeUnit)}, but uninterruptible. */
  public static <T extends @Nullable Object> T get(Future<T> task, long nanos)
      throws ExecutionException, TimeoutException {
    return Waiting.<T, ExecutionException, TimeoutException>retryOnInterrupt(nanos, task::get);
  }

  /** Like {@link RunClock#get}, but uninterruptible. */
  public static <T extends @Nullable Object> T getByRunClock(Future<T> task, long nanos)
      throws ExecutionException, TimeoutException {
    return Waiting.<T, ExecutionException, TimeoutException>retryOnInterrupt(
        nanos, (time, unit) -> RunClock.get(task, unit.toNanos(time)));
  }

  /** Sleeps uninterruptibly. */
  public static void pause(Duration time) {
    uninterruptibly(
        time.toNanos(),
        (left, unit) -> {
          unit.sleep(left);
          return true;
        });
  }

  private static <T extends @Nullable Object, A extends Exception, B extends Exception>
      T retryOnInterrupt(long nanos, Attempt<T, A, B> wait) throws A, B {
    long deadline = System.nanoTime() + nanos;
    boolean interrupted = Thread.interrupted();
    try {
      while (true) {
        try {
          return wait.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException early) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
