package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.custom.Frames;
import dev.ordeal.harness.internal.OwnTime;
import dev.ordeal.results.internal.environment.Daemons;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs user code on a separate thread with a timeout, and abandons that thread if it hangs. This
 * ensures that a trial always ends and can report where it was blocked.
 */
public final class Bounded {

  private Bounded() {}

  /** Thrown when the work does not finish within its timeout. */
  public static final class Hang extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String finding;

    Hang(String finding) {
      super(finding + ": add a timeout to that call, or increase Trial.stepTimeout");
      this.finding = finding;
    }

    /** Returns what is blocked and where, without the fix. */
    String finding() {
      return finding;
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // Messages must not show the name of this class.
    public String toString() {
      return String.valueOf(getMessage());
    }
  }

  /** A task that may throw a checked exception. */
  public interface Work {
    /** Runs the task. */
    void run() throws Exception;
  }

  /**
   * Runs cleanup work, and keeps waiting for it even if the calling thread is interrupted. The
   * interrupt status is restored afterwards.
   *
   * @throws Hang if the work exceeds the timeout; its thread is then interrupted and abandoned
   */
  public static void undisturbed(String what, Duration bound, Work work) throws Exception {
    run(
        what,
        bound,
        Duration.ZERO,
        false,
        () -> {
          work.run();
          return true;
        });
  }

  /**
   * Runs work, and forwards an interrupt of the calling thread to it. The interrupt status is
   * restored afterwards.
   *
   * @throws Hang if the work exceeds the timeout; its thread is then interrupted and abandoned
   */
  public static <T extends @Nullable Object> T interruptibly(
      String what, Duration bound, Callable<T> work) throws Exception {
    return interruptibly(what, bound, Duration.ZERO, work);
  }

  /**
   * Runs work that stops by itself at the bound, and waits a grace period for its partial result.
   *
   * @throws Hang if it has not ended after the grace period
   */
  public static <T extends @Nullable Object> T interruptibly(
      String what, Duration bound, Duration grace, Callable<T> work) throws Exception {
    return run(what, bound, grace, true, work);
  }

  private static <T extends @Nullable Object> T run(
      String what, Duration bound, Duration grace, boolean passesOn, Callable<T> work)
      throws Exception {
    var task = new FutureTask<>(work);
    return await(what, bound, grace, passesOn, task, start(task));
  }

  static Thread start(Runnable task) {
    var thread = Daemons.thread("ordeal-bounded", task);
    thread.start();
    return thread;
  }

  /** Waits for a task that the thread runs. If {@code passesOn}, forwards interrupts to it. */
  static <T extends @Nullable Object> T await(
      String what,
      Duration bound,
      Duration grace,
      boolean passesOn,
      FutureTask<T> task,
      Thread thread)
      throws Exception {
    boolean interrupted = Thread.interrupted();
    var spent = new OwnTime(thread, bound.plus(grace));
    try {
      while (true) {
        try {
          return task.get(spent.untilNextLook(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException notYet) {
          if (spent.look() >= bound.plus(grace).toNanos()) {
            throw hang(what, bound, thread);
          }
        } catch (InterruptedException early) {
          interrupted = true;
          if (passesOn) {
            thread.interrupt();
          }
        }
      }
    } catch (ExecutionException failure) {
      throw thrown(Objects.requireNonNull(failure.getCause()));
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static Hang hang(String what, Duration bound, Thread thread) {
    var where = place(thread);
    thread.interrupt();
    return new Hang(what + " did not finish within " + text(bound) + " and is blocked in " + where);
  }

  private static Exception thrown(Throwable cause) {
    if (cause instanceof Error error) {
      throw error;
    }
    return (Exception) cause;
  }

  /** Returns the innermost stack frame of a thread that does not belong to the JDK. */
  public static String place(Thread thread) {
    var stack = thread.getStackTrace();
    return Frames.outsideJdk(stack)
        .findFirst()
        .or(() -> Arrays.stream(stack).findFirst())
        .map(Frames::text)
        .orElse("an unknown location");
  }

  static String text(Duration bound) {
    return bound.toMillis() / 1e3 + " s";
  }
}
