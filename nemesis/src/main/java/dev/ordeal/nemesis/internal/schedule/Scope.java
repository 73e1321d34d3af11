package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.catalogue.FaultFit;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import dev.ordeal.nemesis.internal.injection.Parameters;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The circumstances under which a part of a plan runs.
 *
 * @param nodes the names of the cluster's nodes
 * @param cluster the cluster, if it is known
 * @param time the length of the trial
 * @param longest the time that this part has: that of its phase, or of the trial
 * @param isFirst whether nothing precedes this part, or has waited on its behalf
 */
public record Scope(
    List<String> nodes,
    Optional<Cluster> cluster,
    Duration time,
    Duration longest,
    Place place,
    boolean isFirst) {
  /** Returns the scope of a whole plan. */
  static Scope of(List<String> nodes, Optional<Cluster> cluster, Duration time) {
    return new Scope(nodes, cluster, time, time, Place.WHOLE, true);
  }

  Scope in(Place other) {
    return new Scope(nodes, cluster, time, longest, other, isFirst);
  }

  Scope at(String part) {
    return in(place.at(part));
  }

  Scope at(int index) {
    return in(place.at(index));
  }

  /** Returns the scope of what follows the start of this part, and has the given time. */
  Scope begun(Duration available) {
    return new Scope(nodes, cluster, time, available, place, false);
  }

  /** Returns whether the cluster is known, and is no simulation. */
  public boolean isReal() {
    return cluster.filter(open -> open.capability(VirtualTime.class).isEmpty()).isPresent();
  }

  /**
   * Returns whether this part may prolong the trial, to finish and to repeat unconfirmed faults.
   */
  public boolean mayOverrun() {
    return isReal() && longest.equals(time);
  }

  /** Returns a fault whose named targets are nodes, and not services. */
  Fault listingNodes(Fault fault) {
    String word = fault.aim().get(Parameters.TARGETS);
    return word != null && Targets.of(word) instanceof Targets.Named named
        ? fault.on(String.join(",", resolve(named.names())))
        : fault;
  }

  /** Returns the nodes that can take a fault. Only those of a stack differ in that. */
  List<String> eligible(Fault fault) {
    var stack = cluster.filter(open -> open.capability(Services.class).isPresent());
    return stack.isEmpty() || !fault.aim().containsKey(Parameters.TARGETS)
        ? nodes
        : nodes.stream()
            .filter(node -> FaultFit.lackFor(Plan.of(fault.on(node)), stack.get()).isEmpty())
            .toList();
  }

  /** Returns the names, with each service replaced by its nodes. */
  List<String> resolve(List<String> names) {
    return cluster.map(open -> ClusterNames.nodes(names, open)).orElse(names);
  }
}
