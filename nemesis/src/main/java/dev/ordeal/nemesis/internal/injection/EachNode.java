package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import java.util.ArrayList;
import java.util.function.Consumer;

/**
 * Does the same to each of the nodes that it hits. It bites if it bites all of them.
 *
 * @param what what a backend that lacks something cannot do: {@code stall nodes}
 * @param support refuses a cluster in which it cannot be done
 * @param hit what is done to a node
 */
public record EachNode(String what, Consumer<Cluster> support, Hit hit) implements Mechanism {

  /** What is done to one node. */
  @FunctionalInterface
  public interface Hit {

    /** Does it, and looks whether it bites. */
    ProbeResult on(Node node, Parameters parameters, Cluster cluster, Undo undo) throws Exception;
  }

  @Override
  public void requireSupport(Parameters parameters, Cluster cluster) {
    support.accept(cluster);
  }

  @Override
  public Effect inject(Parameters parameters, Cluster cluster, Undo undo) throws Exception {
    var chosen = ChosenNodes.of(parameters, cluster, what);
    if (chosen.isEmpty()) {
      return Effect.nobody(what, parameters);
    }
    var bites = new ArrayList<ProbeResult>();
    for (Node node : chosen.nodes()) {
      bites.add(hit.on(node, parameters, cluster, undo));
    }
    return new Effect(chosen.done(), ProbeResult.all(bites));
  }
}
