package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.nemesis.internal.evidence.NodeProbe;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The nodes that one injection of a fault affects: the fault's targets, except for those that are
 * already down.
 *
 * @param nodes the nodes, in the cluster's order
 * @param down the names of the targets that are down
 * @param processes controls their processes
 * @param probe probes them
 * @param parameters the parameters of the injection
 */
public record ChosenNodes(
    List<Node> nodes,
    List<String> down,
    Processes processes,
    NodeProbe probe,
    Parameters parameters) {

  /** Resolves the targets in these parameters against the current state of the cluster. */
  public static ChosenNodes of(Parameters parameters, Cluster cluster, String what) {
    var processes = Capabilities.require(cluster, Processes.class, what);
    var targets = parameters.nodes(cluster);
    var alive = targets.stream().filter(processes::alive).toList();
    var down = targets.stream().filter(node -> !alive.contains(node)).map(Node::name).toList();
    return new ChosenNodes(
        alive, down, processes, new NodeProbe(cluster, processes, alive), parameters);
  }

  /** Returns whether no target is alive. */
  public boolean isEmpty() {
    return nodes.isEmpty();
  }

  /** Returns the outcome of an injection for which no target is alive. */
  public Effect noTarget() {
    return Effect.noTarget(parameters, down);
  }

  /** Returns the node names and the other parameters, for the history. */
  public Map<String, Object> done() {
    var done = new LinkedHashMap<String, Object>();
    done.put("nodes", nodes.stream().map(Node::name).toList());
    done.putAll(parameters.without(Parameters.TARGETS));
    if (probe.isBlind()) {
      done.put("unverified", "effect");
    }
    return done;
  }
}
