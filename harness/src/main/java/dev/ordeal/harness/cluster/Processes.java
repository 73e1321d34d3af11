package dev.ordeal.harness.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Optional;

/**
 * The life of each node's process. Every verb is idempotent, returns when it is in force, and
 * throws {@link IllegalStateException} with a clear message when it cannot be.
 */
public interface Processes {

  /** What can be done to a node's process. */
  enum Deed {
    /** {@link #kill}, and {@link #start} after it. */
    KILL,
    /** {@link #stop}, and {@link #start} after it. */
    STOP,
    /** {@link #pause}, and {@link #resume} after it. */
    PAUSE
  }

  /** Why that cannot be done here, in words; empty if it can. */
  default Optional<String> objection(Deed deed) {
    return Optional.empty();
  }

  /** Ends a node at once, as SIGKILL does; what it has not synced may be lost. */
  void kill(Node node);

  /**
   * Kills these nodes together, as a loss of power does: none lives on long enough to see that
   * another one is dead.
   */
  default void killTogether(Collection<Node> nodes) {
    nodes.forEach(this::kill);
  }

  /** How a node ended that was asked to. */
  enum Ending {
    /** It did as it was asked, or did not run. */
    BY_ITSELF,
    /** It did not within {@link #PATIENCE}, and was killed. */
    KILLED
  }

  /** How long a node has that is asked to end. */
  Duration PATIENCE = Duration.ofSeconds(10);

  /**
   * Asks a node to end, as SIGTERM does, waits for it, and kills it if it takes longer than {@link
   * #PATIENCE}; a paused one is resumed for it. What it has written is not lost, synced or not. A
   * backend that can only kill, kills.
   */
  default Ending stop(Node node) {
    kill(node);
    return Ending.KILLED;
  }

  /**
   * Starts a killed node again on its durable data, and returns when it is ready. A real node that
   * exits is launched again until the start timeout. The call also returns if the node is killed
   * meanwhile, or if other faults of a trial are still active after the start timeout.
   */
  void start(Node node);

  /**
   * Starts all these nodes, and only then waits for them, since a node may need the others to
   * become ready. Tries every node, and then throws the first failure with the others attached.
   */
  default void startTogether(Collection<Node> nodes) {
    var failures = new ArrayList<RuntimeException>();
    for (Node node : nodes) {
      try {
        start(node);
      } catch (RuntimeException failure) {
        failures.add(failure);
      }
    }
    if (!failures.isEmpty()) {
      failures.stream().skip(1).forEach(failures.get(0)::addSuppressed);
      throw failures.get(0);
    }
  }

  /** Stops all threads of a node, as SIGSTOP does; its connections stay. */
  void pause(Node node);

  /** Lets a paused node go on. */
  void resume(Node node);

  /** Whether the node's process exists; a paused one does. */
  boolean alive(Node node);

  /**
   * Returns whether the backend sees the state of the processes. If it only runs the user's
   * actions, probes are the only evidence that a node was killed or paused.
   */
  default boolean isObserved() {
    return true;
  }
}
