package dev.ordeal.harness.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The capability to inject clock skew into the wall clock of each node. Monotonic clocks are not
 * affected. Changes to one clock accumulate, and persist across restarts of the node. Each method
 * that changes a clock returns when the change has taken effect, and throws {@link
 * IllegalStateException} if it cannot be made.
 *
 * <p>libfaketime affects only programs that read the clock through glibc. Before the run, Ordeal
 * inspects those processes of each node that have open sockets. A container needs {@code sh},
 * {@code grep} and {@code date} for that, unless the node reports its own clock. The library has
 * these side effects:
 *
 * <ul>
 *   <li>A timed wait in a JVM may return early, after 5 ms, which Java permits.
 *   <li>jemalloc and libfaketime deadlock at startup, so a program that links jemalloc, such as
 *       Debian's Redis, runs with glibc's {@code malloc}. A built-in allocator, such as the
 *       tcmalloc of MongoDB 8.3, cannot be replaced and hangs.
 *   <li>A container's {@code /dev/shm} holds two libfaketime files and has no sticky bit, so that
 *       an entry point can drop root privileges, for example with {@code setpriv} or {@code gosu}.
 * </ul>
 */
public interface Clocks {

  /** A handle for one change to a clock. */
  @FunctionalInterface
  interface Skewed {

    /** Reverts this change, as if it had never been made. Other changes to the clock remain. */
    void lift();
  }

  /**
   * A reading of a node's wall clock, used to confirm clock skew.
   *
   * @param at when the clock was read, according to the clock of the test JVM
   * @param skew how far the node's clock is ahead of the test JVM's clock; negative if it is behind
   * @param within the measurement error in either direction, caused by the time that the reading
   *     took
   * @param by the source of the reading: {@code itself} if the node reported its own time, or else
   *     a description of the helper that read the clock
   */
  record Reading(Instant at, Duration skew, Duration within, String by) {

    /**
     * Describes this clock reading for reports, for example {@code skewed by +30.000 s, read by
     * itself}. Here, "itself" means that the node reported its own time.
     */
    public String words() {
      return "skewed by " + signed(skew) + ", read by " + by;
    }
  }

  /**
   * A measurement of how fast a node's wall clock runs.
   *
   * @param rate the seconds that pass on the node's clock per second on the test JVM's clock
   * @param within the measurement error of the rate, in either direction
   * @param by the source of the measurement, as in {@link Reading}
   */
  record Pace(double rate, double within, String by) {

    /**
     * Describes this clock rate for reports, for example {@code at 1.500 times normal speed, read
     * by itself}. Here, "itself" means that the node reported its own time.
     */
    public String words() {
      return String.format(Locale.ROOT, "at %.3f times normal speed, read by %s", rate, by);
    }
  }

  /**
   * Returns why clock skew would not affect this node's program, or empty if no reason is known.
   */
  default Optional<String> obstacle(Node node) {
    return Optional.empty();
  }

  /** Moves a node's clock forward by the offset, or backward if the offset is negative. */
  Skewed bump(Node node, Duration offset);

  /**
   * Makes a node's clock run at another rate from now on, without a jump. When the change is
   * reverted, the clock jumps back to where it would have been.
   *
   * @param rate the seconds on the node's clock per real second; must be positive. At 1.5, the
   *     clock gains half a second every second.
   */
  Skewed rate(Node node, double rate);

  /** Reverts all changes to a node's clock. Idempotent. */
  void heal(Node node);

  /** Reads a node's clock, or returns empty if it cannot be read now. */
  Optional<Reading> skew(Node node);

  /**
   * Measures the rate of a node's clock from two readings that are the given time apart. Returns
   * empty if the clock cannot be read now.
   */
  default Optional<Pace> pace(Node node, Duration apart) {
    var first = skew(node);
    try {
      TimeUnit.NANOSECONDS.sleep(apart.toNanos());
    } catch (InterruptedException early) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
    var second = first.flatMap(one -> skew(node));
    return second.map(later -> {
      var before = first.orElseThrow();
      double nanos = Duration.between(before.at(), later.at()).toNanos();
      double gained = later.skew().minus(before.skew()).toNanos();
      double wrong = later.within().plus(before.within()).toNanos() / nanos;
      double rate = 1 + gained / nanos;
      // The error is relative to the test's clock, so scale it by the rate of the node's.
      double within = wrong < 1 ? rate * wrong / (1 - wrong) : Double.POSITIVE_INFINITY;
      return new Pace(rate, within, later.by());
    });
  }

  /** Formats a duration in seconds with its sign, such as {@code +30.000 s}. */
  static String signed(Duration duration) {
    return String.format(Locale.ROOT, "%+.3f s", duration.toNanos() / 1e9);
  }
}
