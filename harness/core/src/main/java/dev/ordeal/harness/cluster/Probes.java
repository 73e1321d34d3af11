package dev.ordeal.harness.cluster;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network.Disturbance;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * The capability to test whether links and nodes respond. A probe takes the same path as the
 * system's own traffic, so it confirms that a fault has taken effect independently of the code that
 * injected the fault.
 */
public interface Probes {
  /** The default timeout of a probe: 250 ms. */
  Duration PATIENCE = Duration.ofMillis(250);

  /** The outcome of a probe. */
  enum Answer {
    /** A response arrived. */
    ANSWERED,
    /** No response arrived within the timeout. */
    SILENT,
    /** The connection was refused. */
    REFUSED,
    /** The connection was established, but was closed before a response arrived. */
    RESET
  }

  /**
   * The result of a probe.
   *
   * @param answer the outcome
   * @param after how long the probe took
   */
  record Reply(Answer answer, Duration after) {

    /** Returns a description such as {@code answered in 0.4 ms} or {@code silent for 250 ms}. */
    public String words() {
      var millis =
          BigDecimal.valueOf(after.toNanos(), 6)
              .setScale(after.toMillis() < 10 ? 1 : 0, RoundingMode.HALF_UP);
      var word = answer.name().toLowerCase(java.util.Locale.ROOT);
      return word + (answer == Answer.SILENT ? " for " : " in ") + millis + " ms";
    }
  }

  /** Returns why probes could not detect the fault on these links, or empty if they could. */
  default Optional<String> objection(Collection<Link> links, Disturbance disturbance) {
    return Optional.empty();
  }

  /**
   * Probes the given links concurrently, and waits for the responses.
   *
   * @param bytes the minimum number of bytes to send; a larger probe reveals a bandwidth limit
   * @param timeout the timeout for each response
   * @return the result for each link, except for links that cannot be probed from the test
   */
  Map<Link, Reply> links(Collection<Link> links, int bytes, Duration timeout);

  /** Probes the given links concurrently, with the default timeout {@link #PATIENCE}. */
  default Map<Link, Reply> links(Collection<Link> links, int bytes) {
    return links(links, bytes, PATIENCE);
  }

  /**
   * Records how the given nodes normally respond to probes, so that later responses can be
   * interpreted. Called before a run, while no fault is active.
   */
  default void prepare(Collection<Node> nodes) {}

  /**
   * Returns whether {@link #node} can probe the given node directly. If not, the probe uses the
   * same network link as the clients, so a network fault may affect its result.
   */
  default boolean reachesDirectly(Node node) {
    return true;
  }

  /** Probes a node directly, bypassing the links and their faults. */
  Reply node(Node node);

  /**
   * Probes a node directly, and waits for its response for the given time instead of {@link
   * #PATIENCE}. The default implementation ignores the timeout.
   */
  default Reply node(Node node, Duration timeout) {
    return node(node);
  }
}
