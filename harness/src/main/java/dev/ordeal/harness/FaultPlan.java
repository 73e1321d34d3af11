package dev.ordeal.harness;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Which faults a trial meets, and when: data that is stored with the run. */
public interface FaultPlan {

  /** The plan in words: {@code pause leader, 1 s of every 3 s}. */
  String text();

  /** A fresh mechanism that answers to every op of the schedule. */
  Nemesis nemesis();

  /** What the nemesis does while clients run; the same seed gives the same ops. */
  Generator schedule();

  /**
   * The same for a cluster of these nodes, for plans that go from node to node.
   *
   * @param nodes their names, in the cluster's order
   */
  default Generator schedule(List<String> nodes) {
    return schedule();
  }

  /** Returns the schedule for an open cluster. A trial calls this method. */
  default Generator schedule(Cluster cluster) {
    return schedule(cluster.nodes().stream().map(Node::name).toList());
  }

  /**
   * Returns whether, on real nodes, the nemesis may begin other ops while this one is open. The
   * default is no. If it may, the nemesis must be thread-safe, and the schedule must pair
   * completions with invocations by the {@code id} in their values.
   */
  default boolean isConcurrent(Op op) {
    return false;
  }

  /**
   * This plan without what a cluster cannot do, if it is one that may leave that out. Any other
   * stays as it is, and its nemesis refuses the cluster.
   *
   * @param leftOut told of each fault that is left out, and why: a sentence
   */
  default FaultPlan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    return this;
  }

  /** For each function that injects a fault, the function that heals it. */
  Map<String, String> kinds();
}
