package dev.ordeal.nemesis.internal.time;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.internal.time.RunClock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Polls for a condition in real or virtual time, blocking the nemesis meanwhile. */
public final class Polling {
  private static final Duration LOOK = Duration.ofMillis(10);

  private Polling() {}

  /** Waits until the condition holds, and returns whether it did before the timeout. */
  public static boolean until(Cluster cluster, Duration most, BooleanSupplier holds)
      throws InterruptedException {
    return lookUntil(cluster, most, LOOK, holds::getAsBoolean, held -> held);
  }

  /**
   * Polls until a result is accepted or the timeout expires.
   *
   * @param between the polling interval
   * @return the last result
   */
  public static <T> T lookUntil(
      Cluster cluster, Duration most, Duration between, Supplier<T> look, Predicate<T> isEnough)
      throws InterruptedException {
    var virtual = cluster.capability(VirtualTime.class).orElse(null);
    long end = now(virtual) + most.toNanos();
    T seen = look.get();
    while (!isEnough.test(seen) && now(virtual) < end) {
      pass(between, virtual);
      seen = look.get();
    }
    return seen;
  }

  /** Lets real or virtual time pass. */
  public static void pass(Cluster cluster, Duration time) throws InterruptedException {
    pass(time, cluster.capability(VirtualTime.class).orElse(null));
  }

  private static long now(@Nullable VirtualTime virtual) {
    return virtual == null ? RunClock.nanoTime() : virtual.now();
  }

  /**
   * In virtual time, runs the simulation's due events. This is safe, because the nemesis is not
   * itself an event.
   */
  private static void pass(Duration time, @Nullable VirtualTime virtual)
      throws InterruptedException {
    if (virtual == null) {
      TimeUnit.NANOSECONDS.sleep(time.toNanos());
      return;
    }
    long limit = virtual.now() + time.toNanos();
    while (virtual.now() < limit && virtual.runNext(limit)) {
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted in virtual time");
      }
    }
  }
}
