package dev.ordeal.harness;

import dev.ordeal.checkers.Obligation;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Specifies which faults are injected during a trial, and when. A plan is data, and its text is
 * stored with the run.
 *
 * <p>An implementation of your own has two limits. Ordeal cannot shrink its failing runs to fewer
 * faults, and {@code -Dordeal.plan} cannot parse its text.
 */
public interface FaultPlan {

  /** Returns the text of this plan, such as {@code pause leader, 1 s of every 3 s}. */
  String text();

  /** Returns a new nemesis that can execute every operation of the schedule. */
  Nemesis nemesis();

  /**
   * Returns the generator of the nemesis operations that run alongside the clients. The same seed
   * produces the same operations.
   */
  Generator schedule();

  /**
   * Returns the schedule for a cluster with the given nodes. Plans that visit one node after
   * another override this method. The default is {@link #schedule()}.
   *
   * @param nodes the names of the nodes, in the cluster's order
   */
  default Generator schedule(List<String> nodes) {
    return schedule();
  }

  /** Returns the schedule for an open cluster. */
  default Generator schedule(Cluster cluster) {
    return schedule(cluster.nodes().stream().map(Node::name).toList());
  }

  /**
   * Returns the schedule for an open cluster and a trial of the given length. A trial calls this
   * method. The default ignores the length.
   */
  default Generator schedule(Cluster cluster, Duration time) {
    return schedule(cluster);
  }

  /**
   * Returns whether the nemesis may start other operations while the given one is in flight. This
   * applies only to real nodes, not to a simulation. The default is false. If this method returns
   * true, the nemesis must be thread-safe, and the schedule must match each completion to its
   * invocation by the {@code id} field of their values.
   */
  default boolean isConcurrent(Op op) {
    return false;
  }

  /**
   * Returns this plan without the optional faults that the cluster does not support. By default, a
   * plan has no optional faults and is returned unchanged; its nemesis then rejects a cluster that
   * lacks a capability.
   *
   * @param leftOut receives one sentence for each omitted fault, with the reason
   */
  default FaultPlan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    return this;
  }

  /**
   * Returns the capabilities that this plan needs and that a backend offers only on demand, such as
   * {@link dev.ordeal.harness.cluster.Clocks} for JVM nodes. The default is none.
   */
  default Set<Class<?>> wanted() {
    return Set.of();
  }

  /**
   * Returns what a run of this plan on a cluster must show, besides that each kind of fault took
   * effect. The run is inconclusive unless a measurement or the workload's checker meets each of
   * them. The default is none.
   */
  default List<Obligation> obligations(Cluster cluster) {
    return List.of();
  }

  /**
   * Returns whether the workload ends when this plan does, even if the trial has time left. The
   * default is false.
   */
  default boolean endsTrial() {
    return false;
  }

  /**
   * Returns a map from the name of each nemesis function that injects a fault, such as {@code
   * partition}, to the name of the function that heals that fault, such as {@code heal-partition}.
   */
  Map<String, String> kinds();
}
