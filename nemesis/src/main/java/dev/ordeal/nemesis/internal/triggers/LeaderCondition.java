package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * The condition that the cluster has a leader, or a new one.
 *
 * @param words the condition as plan text
 * @param onChange whether the leader must differ from the first one observed
 */
public record LeaderCondition(String words, boolean onChange) implements Condition {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(10);

  @Override
  public void requireSupport(Cluster cluster) {
    if (cluster.capability(Leadership.class).isEmpty()) {
      throw new SetupFailure(
          "the plan waits until "
              + words
              + ", but the "
              + cluster.backend()
              + " backend does not know how to find the leader: add .leader(...) to the backend");
    }
  }

  @Override
  public void watch(Cluster cluster, Watch watch) {
    var leader = new Leader(cluster.capability(Leadership.class).orElseThrow(), onChange);
    poll(cluster, watch, polls -> BETWEEN_LOOKS, leader::look);
  }

  /**
   * Fires a watch once a query finds a leader. One that fails, as under a fault, finds none.
   *
   * @param pause returns the pause after a number of queries
   */
  static void poll(
      Cluster cluster, Watch watch, IntFunction<Duration> pause, Supplier<Optional<Node>> query) {
    var queries = new AtomicInteger();
    watch.poll(
        cluster,
        "watch",
        () -> {
          result(query).ifPresent(node -> watch.saw(node, node.name() + " is the leader"));
          return Optional.of(pause.apply(queries.incrementAndGet()));
        });
  }

  private static Optional<Node> result(Supplier<Optional<Node>> query) {
    try {
      return query.get();
    } catch (RuntimeException notNow) {
      return Optional.empty();
    }
  }

  /** Tracks the leader across polls. */
  private static final class Leader {
    private final Leadership leadership;
    private final boolean onChange;
    private Optional<String> last = Optional.empty();

    Leader(Leadership leadership, boolean onChange) {
      this.leadership = leadership;
      this.onChange = onChange;
    }

    /** Returns the current leader, if it satisfies the condition. */
    Optional<Node> look() {
      var leader = leadership.leader();
      if (leader.isEmpty()) {
        return leader;
      }
      var before = last;
      last = leader.map(Node::name);
      return onChange && (before.isEmpty() || before.equals(last)) ? Optional.empty() : leader;
    }
  }
}
