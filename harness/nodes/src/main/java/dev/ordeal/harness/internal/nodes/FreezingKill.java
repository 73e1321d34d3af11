package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Node;

/**
 * Marks a kill action that is known to work on a suspended node. A user's action may not: it could
 * be a request to the node itself.
 */
public interface FreezingKill {
  /** Suspends a node ahead of its kill, if that is possible. */
  void freeze(Node node);
}
