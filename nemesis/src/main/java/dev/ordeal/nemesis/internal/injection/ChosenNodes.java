package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.nemesis.internal.evidence.NodeProbe;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The nodes that an injection hits: of its targets, those that live.
 *
 * @param nodes in the cluster's order
 * @param processes their processes
 * @param probe looks at them
 * @param parameters what the injection was told
 */
public record ChosenNodes(
    List<Node> nodes, Processes processes, NodeProbe probe, Parameters parameters) {

  /** Whom these parameters mean now. */
  public static ChosenNodes of(Parameters parameters, Cluster cluster, String what) {
    var processes = Capabilities.require(cluster, Processes.class, what);
    var alive = parameters.nodes(cluster).stream().filter(processes::alive).toList();
    return new ChosenNodes(alive, processes, new NodeProbe(cluster, processes, alive), parameters);
  }

  /** Whether there is nobody to hit. */
  public boolean isEmpty() {
    return nodes.isEmpty();
  }

  /** Their names and what was done to them, as the history has it. */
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
