package dev.ordeal.harness.internal.supervision;

import dev.ordeal.checkers.internal.events.FailedStart;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Takes part in the first start of a cluster, whose services start in stages. All methods are
 * called by the thread that opens the cluster. The defaults leave the start alone.
 */
public interface FirstStartHook {
  FirstStartHook NONE = new FirstStartHook() {};

  /** For a cluster that is known to start, and that only load, such as its copies, can delay. */
  FirstStartHook AGAIN =
      new FirstStartHook() {
        @Override
        public Duration timeout(Duration configured) {
          return configured.multipliedBy(Thresholds.MOST_STRETCH);
        }
      };

  /** Returns the start timeout of a stage in which no node has been crashed. */
  default Duration timeout(Duration configured) {
    return configured;
  }

  /** Measures how many times longer work takes than on an idle machine. */
  default double slowdown() {
    return 1;
  }

  /** Returns the factor by which an expired start timeout is extended. */
  default long stretch() {
    return Math.min(Thresholds.MOST_STRETCH, (long) slowdown());
  }

  /** Is called before any node is launched. */
  default void attach(Cluster cluster) {}

  /** Kills one of the nodes of a stage if a crash is due, and returns it. Is called repeatedly. */
  default Optional<Node> crash(List<Node> stage) {
    return Optional.empty();
  }

  /**
   * Returns how long a stage may take since its last launch, if a node has been crashed.
   *
   * @param isOver whether the time that an earlier call returned has passed
   */
  default Optional<Duration> timeoutAfterCrash(List<Node> stage, boolean isOver) {
    return Optional.empty();
  }

  /** Is called when the nodes of a stage are ready. */
  default void ready(List<Node> stage) {}

  /** Is called if nodes do not start after a crash. The later stages are then not launched. */
  default void failed(List<FailedStart> failures) {}
}
