package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of an {@link Interpreter}.
 *
 * @param connector opens the client of a process when its first operation starts
 * @param nodes the nodes that clients use; process p connects to the node at index p modulo their
 *     number
 * @param concurrency the number of client processes that are live at any time
 * @param seed the seed for the random choices of generators
 * @param journal receives each invocation and completion
 * @param nemesis executes nemesis operations; if empty, there is no nemesis process
 * @param stragglers how long operations may stay in flight after their generator is exhausted, and
 *     how long closing may take
 */
public record Setup(
    Client.Connector connector,
    List<Node> nodes,
    int concurrency,
    long seed,
    OpLog journal,
    Optional<NemesisCall> nemesis,
    Duration stragglers) {

  /**
   * Creates a configuration.
   *
   * @throws IllegalArgumentException if there are no nodes, or the concurrency is less than 1
   */
  public Setup {
    nodes = List.copyOf(nodes);
    if (nodes.isEmpty() || concurrency < 1) {
      throw new IllegalArgumentException(
          "at least one node and one client are required, but there were %d and %d"
              .formatted(nodes.size(), concurrency));
    }
  }

  /**
   * Returns the number of the process that replaces a client process after an indeterminate
   * operation. If there are at least as many clients as nodes, the number is chosen so that the new
   * process connects to the same node. Without this rule, clients would move to another node after
   * each indeterminate operation, but stay after a failed one. Eventually, all clients would be
   * stuck on an unavailable node.
   */
  int successorOf(int process) {
    int successor = process + concurrency;
    while (concurrency >= nodes.size() && (successor - process) % nodes.size() != 0) {
      successor += concurrency;
    }
    return successor;
  }

  /**
   * Returns an interpreter configuration without a nemesis. The grace period for operations that
   * are still in flight when their generator ends ({@link #stragglers}) is 5 seconds.
   */
  public static Setup of(
      Client.Connector connector, List<Node> nodes, int concurrency, long seed, OpLog journal) {
    var stragglers = Duration.ofSeconds(5);
    return new Setup(connector, nodes, concurrency, seed, journal, Optional.empty(), stragglers);
  }

  /** Returns a copy of this configuration with the given nemesis. */
  public Setup withNemesis(NemesisCall call) {
    return new Setup(connector, nodes, concurrency, seed, journal, Optional.of(call), stragglers);
  }

  /**
   * Returns a copy of this configuration with the given grace period ({@link #stragglers}). It
   * limits how long operations may stay in flight after their generator ends, and how long closing
   * the interpreter may take.
   */
  public Setup withStragglers(Duration time) {
    return new Setup(connector, nodes, concurrency, seed, journal, nemesis, time);
  }

  /** Executes the operations of the nemesis. */
  @FunctionalInterface
  public interface NemesisCall {

    /**
     * Executes a nemesis operation. An exception is recorded in the history, and the trial
     * continues.
     *
     * @return a description of what was done, as plain data; it becomes the value of the {@code
     *     info} completion
     */
    @Nullable Object invoke(Op op) throws Exception;

    /**
     * Returns whether the nemesis may start other operations while the given one is in flight. The
     * default is false.
     */
    default boolean isConcurrent(Op op) {
      return false;
    }
  }
}
