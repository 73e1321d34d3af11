package dev.ordeal.systems.election;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.service.Request;
import dev.ordeal.systems.service.ServiceNode;
import org.jspecify.annotations.Nullable;

/** The base class of leader election nodes, which report the current leader. */
abstract class ElectionNode extends ServiceNode {

  /**
   * Returns the node that this node considers the leader, which may be itself, or null if there is
   * none.
   */
  abstract @Nullable String leader();

  /** Returns the leader's term, or null if the algorithm has no terms. */
  abstract @Nullable Long term();

  @Override
  protected final boolean isLeader() {
    return host().name().equals(leader());
  }

  @Override
  protected final boolean serve(String type, Request request) {
    if (!type.equals("leader")) {
      return false;
    }
    request.answer(
        Bodies.of("type", "leader_ok", "node", host().name(), "leader", leader(), "term", term()));
    return true;
  }

  @Override
  protected final String vocabulary() {
    return "an election supports leader, role and ping";
  }
}
