package dev.ordeal.harness.cluster;

import java.util.Optional;
import java.util.Set;

/**
 * The capability to add nodes to the system under test, and to remove them, while it runs. A node
 * that is not a member may still have a running process. Membership changes are specific to each
 * system, so you implement this interface and pass it to {@link Backend#membership}.
 *
 * <p>{@link #join} and {@link #leave} request a change, and may return before it takes effect. In
 * virtual time, no method may wait for a response, because time advances only after it returns.
 *
 * <p>Ordeal waits until {@link #members} shows a change, for up to two minutes, or 5 s in a
 * simulation.
 */
public interface Membership {

  /** Returns the names of the current members, as the system reports them. */
  Set<String> members();

  /**
   * Requests that the system add a node. Idempotent.
   *
   * @throws IllegalStateException if the system rejects the request; the message gives the reason
   */
  void join(Node node);

  /**
   * Requests that the system remove a node. The node's process keeps running. Idempotent.
   *
   * @throws IllegalStateException if the system rejects the request; the message gives the reason
   */
  void leave(Node node);

  /**
   * Returns whether a node considers itself a member, or empty if that cannot be determined. The
   * default is empty.
   */
  default Optional<Boolean> claims(Node node) {
    return Optional.empty();
  }
}
