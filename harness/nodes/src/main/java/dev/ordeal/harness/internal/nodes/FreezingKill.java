package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.running.NodeAction;
import java.util.function.Consumer;

/**
 * A kill action that is known to work on a suspended node. A user's action may not: it could be a
 * request to the node itself.
 *
 * @param freeze suspends a node ahead of its kill
 */
public record FreezingKill(Consumer<Node> freeze, NodeAction kill) implements NodeAction {
  @Override
  public void to(Node node) throws Exception {
    kill.to(node);
  }
}
