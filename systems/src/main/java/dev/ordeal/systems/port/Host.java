package dev.ordeal.systems.port;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The environment in which one node of an example system runs: network, timers, clocks, randomness,
 * storage and log.
 */
public interface Host {

  /** Returns the name of this node. */
  String name();

  /**
   * Returns the names of all nodes in the cluster, including this one, in the same order on every
   * node.
   */
  List<String> nodes();

  /**
   * Returns this node's monotonic clock, in nanoseconds since an arbitrary origin. The value never
   * decreases, and is not comparable between nodes.
   */
  long now();

  /**
   * Returns this node's wall-clock time. It may be wrong, jump in either direction, and run faster
   * or slower than {@link #now}, so correctness must not depend on it.
   */
  Instant wallClock();

  /** Returns this node's source of randomness. */
  RandomGenerator random();

  /**
   * Sends a message without blocking. The message may be lost, delayed or reordered.
   *
   * @param dest the name of a node, or of a client that has sent a message to this node
   * @param body immutable plain data, as described in {@link Message}
   */
  void send(String dest, Map<String, @Nullable Object> body);

  /**
   * Runs a task after the given delay on this node's clock.
   *
   * @return an action that cancels the task, and does nothing if the task has already run
   */
  Runnable after(Duration delay, Runnable task);

  /** Returns this node's persistent storage. */
  Storage storage();

  /** Adds a line to this node's log. */
  void log(String line);

  /**
   * Logs the duration of a phase of this node's work, as in {@code phase prepare took 1.250ms}.
   * Ordeal aggregates these lines into the run's statistics.
   *
   * @param name the phase's name, a single word
   */
  default void phase(String name, Duration took) {
    var millis = BigDecimal.valueOf(took.toNanos(), 6).setScale(3, RoundingMode.HALF_UP);
    log("phase " + name + " took " + millis + "ms");
  }

  /**
   * Logs a metric that is no part of a total, as in {@code figure queue was 17}.
   *
   * @param name the metric's name, a single word
   */
  default void figure(String name, long number) {
    log("figure " + name + " was " + number);
  }

  /**
   * Logs a metric of this node's work, as in {@code figure votes was 3 of 5 nodes}. In that example
   * the name is {@code votes}, the number is 3 and the whole is {@code 5 nodes}. Ordeal aggregates
   * these lines into the run's statistics.
   *
   * @param name the metric's name, a single word
   * @param whole the total that {@code number} is part of: a number, optionally followed by a
   *     one-word unit
   */
  default void figure(String name, long number, String whole) {
    log("figure " + name + " was " + number + " of " + whole);
  }
}
