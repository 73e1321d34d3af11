package dev.ordeal.harness.internal.supervision;

import dev.ordeal.checkers.internal.events.FailedStart;
import dev.ordeal.checkers.internal.events.NodeCrash;
import dev.ordeal.harness.cluster.Node;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The interface between a trial and the code that starts and restarts a cluster's nodes. The trial
 * reports whether faults are active and when the final heal begins, and learns which nodes have
 * crashed or failed to restart.
 */
public interface Supervision {

  /** Reports whether any fault is active. Time under a fault does not count against a start. */
  default void faultsActive(boolean active) {}

  /**
   * Reports that a fault has damaged the files of a node. From now on, the node may refuse to
   * start: such a start throws nothing, and is given up after a few exits.
   */
  void damaged(Node node);

  /**
   * Begins the final heal. From now on, a start that fails because of the node throws nothing and
   * is not repeated; {@link #settle} returns it. Idempotent.
   *
   * @param recovery the time beyond the start timeout for a node that runs but is not ready
   */
  void beginFinalHeal(Duration recovery);

  /** Sets a function that may lengthen the recovery time of the final heal, once, when it ends. */
  default void stretchRecovery(UnaryOperator<Duration> stretch) {}

  /**
   * Waits until every node that was restarted is up or has failed for good, and returns the latter.
   *
   * @throws IllegalStateException if the harness is why a node cannot start
   */
  List<FailedStart> settle();

  /**
   * Like {@link #settle}, after the final phase. A node that the final heal started and that has
   * died since has failed, and is not started again.
   */
  default List<FailedStart> settleAfterFinalPhase() {
    return List.of();
  }

  /**
   * Starts the nodes that have exited by themselves, and waits for all starts. Returns whether all
   * nodes are then ready.
   */
  default boolean restoreNodes() {
    return true;
  }

  /** Sets a function that may lengthen the wait for each restart, once, when its timeout ends. */
  default void stretchStarts(UnaryOperator<Duration> stretch) {}

  /** Returns whether a node became ready, and has exited by itself since. */
  default boolean hasDeadNode() {
    return false;
  }

  /** Returns whether the backend sees a node crash. */
  boolean seesCrashes();

  /** Returns the unrequested node crashes that no earlier call has returned. */
  List<NodeCrash> newCrashes();

  /** Ends the trial; the cluster may serve another one. */
  void endTrial();
}
