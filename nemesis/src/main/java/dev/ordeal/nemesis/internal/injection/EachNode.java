package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import java.util.ArrayList;
import java.util.function.BiConsumer;

/**
 * Implements a fault by applying the same action to each target node. The fault is confirmed if it
 * takes effect on all of them.
 *
 * @param what a description of the action, such as {@code stall nodes}, for the error message if
 *     the backend does not support it
 * @param support rejects a node that does not support the action
 * @param hit the action for one node
 */
public record EachNode(String what, BiConsumer<Node, Cluster> support, Hit hit)
    implements Mechanism {

  /** The action for one node. */
  @FunctionalInterface
  public interface Hit {

    /** Applies the fault to the node, and probes whether it took effect. */
    ProbeResult on(Node node, Parameters parameters, Cluster cluster, Undo undo) throws Exception;
  }

  @Override
  public void requireSupport(Parameters parameters, Cluster cluster) {}

  @Override
  public void requireSupport(Node node, Cluster cluster) {
    support.accept(node, cluster);
  }

  @Override
  public Effect inject(Parameters parameters, Cluster cluster, Undo undo) throws Exception {
    var chosen = ChosenNodes.of(parameters, cluster, what);
    if (chosen.isEmpty()) {
      return chosen.noTarget();
    }
    var results = new ArrayList<ProbeResult>();
    for (Node node : chosen.nodes()) {
      results.add(hit.on(node, parameters, cluster, undo));
    }
    return new Effect(chosen.done(), ProbeResult.all(results));
  }
}
