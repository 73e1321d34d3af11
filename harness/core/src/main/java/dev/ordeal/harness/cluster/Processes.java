package dev.ordeal.harness.cluster;

import dev.ordeal.harness.cluster.internal.Steps;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The capability to kill, stop, pause and restart the process of each node. Each of these methods
 * is idempotent, returns when its change has taken effect, and throws {@link IllegalStateException}
 * if the change cannot be made.
 */
public interface Processes {

  /** The kinds of process fault. */
  enum Deed {
    /** An immediate kill of the process with {@link #kill}. It is healed by {@link #start}. */
    KILL,
    /** A graceful shutdown of the process with {@link #stop}. It is healed by {@link #start}. */
    STOP,
    /** A suspension of the process with {@link #pause}. It is healed by {@link #resume}. */
    PAUSE
  }

  /** Returns why this backend does not support the given kind of fault, or empty if it does. */
  default Optional<String> objection(Deed action) {
    return Optional.empty();
  }

  /** Returns why the given node does not support the given kind of fault, or empty if it does. */
  default Optional<String> objection(Deed action, Node node) {
    return objection(action);
  }

  /** Kills a node immediately, as SIGKILL does. Data that it has not fsynced may be lost. */
  void kill(Node node);

  /**
   * Kills the given nodes simultaneously, as a power loss does. None of them survives long enough
   * to notice that another has died.
   */
  default void killTogether(Collection<Node> nodes) {
    nodes.forEach(this::kill);
  }

  /** How a node ended after {@link #stop}. */
  enum Ending {
    /** The node shut down by itself, or was not running. */
    BY_ITSELF,
    /** The node did not shut down within the grace period, and was killed. */
    KILLED
  }

  /** The grace period that {@link #stop} gives a node to shut down: 10 seconds. */
  Duration PATIENCE = Duration.ofSeconds(10);

  /**
   * Shuts a node down gracefully, as SIGTERM does, and waits for it to end. A paused node is
   * resumed first. A node that takes longer than {@link #PATIENCE} is killed. No written data is
   * lost, whether fsynced or not. The default implementation, for backends without a graceful
   * shutdown, calls {@link #kill}.
   */
  default Ending stop(Node node) {
    kill(node);
    return Ending.KILLED;
  }

  /**
   * Shuts a node down as {@link #stop(Node)} does, but kills it after the given grace period. The
   * default implementation ignores the grace period.
   */
  default Ending stop(Node node, Duration grace) {
    return stop(node);
  }

  /**
   * Shuts the given nodes down simultaneously, each as {@link #stop(Node)} does.
   *
   * @return the nodes that had to be killed, in the given order
   */
  default List<Node> stopTogether(Collection<Node> nodes) {
    return nodes.stream().filter(node -> stop(node) == Ending.KILLED).toList();
  }

  /**
   * Restarts a killed node with its existing durable data, and returns when the node is ready. If
   * the process of a real (not simulated) node exits during startup, it is launched again until the
   * start timeout expires. The call also returns, without the node being ready, in two cases: if
   * the node is killed in the meantime, or if the start timeout expires while other faults of the
   * trial are still active.
   */
  void start(Node node);

  /**
   * Starts all the given nodes before waiting for any of them, because a node may need the others
   * in order to become ready. A failure to start one node does not stop the others from being
   * tried. The first failure is then thrown, with any others attached to it.
   */
  default void startTogether(Collection<Node> nodes) {
    Steps.runAll(nodes.stream().<Runnable>map(node -> () -> start(node)).toList());
  }

  /** Suspends all threads of a node, as SIGSTOP does. Its connections stay open. */
  void pause(Node node);

  /** Suspends the given nodes simultaneously, each as {@link #pause} does. */
  default void pauseTogether(Collection<Node> nodes) {
    nodes.forEach(this::pause);
  }

  /** Resumes a paused node. */
  void resume(Node node);

  /** Returns whether the node's process exists. A paused process counts as alive. */
  boolean alive(Node node);

  /**
   * Returns whether the backend can observe the state of the nodes' processes. A backend that only
   * runs user-supplied actions to kill or pause a node cannot. In that case, probes are the only
   * evidence that such a fault took effect.
   */
  default boolean isObserved() {
    return true;
  }

  /** Returns whether the backend can observe the process of the given node. */
  default boolean isObserved(Node node) {
    return isObserved();
  }
}
