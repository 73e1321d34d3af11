package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Elect;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.schedule.NodeNames;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Assigns nodes to the roles of an experiment, whose faults are written as if the first node of its
 * service had the role. This class is mutable.
 */
final class Cast {
  /** A permutation of the service's nodes, once one has a role. */
  private final Map<String, String> nodes = new HashMap<>();

  private Optional<String> leader = Optional.empty();
  private Optional<String> deposed = Optional.empty();
  private Set<String> shards = Set.of();

  /** Returns the nodes whose claim to lead ends a watch. */
  List<String> candidates(Elect watch) {
    return watch.nodes().stream()
        .filter(node -> !watch.wanted().isNew() || !leader.equals(Optional.of(node)))
        .toList();
  }

  /**
   * Gives the leader its role.
   *
   * @param claimants all nodes that claimed to lead with it
   * @param led the shards that it leads, if its service names them
   */
  void elect(Elect watch, String node, List<String> claimants, Set<String> led) {
    List<String> all = watch.nodes();
    if (!watch.wanted().isNew()) {
      int last = all.size();
      for (String other : claimants.stream().filter(one -> !one.equals(node)).toList()) {
        assign(all, all.get(--last), other);
      }
    } else {
      deposed = leader;
    }
    assign(all, watch.role(), node);
    leader = Optional.of(node);
    shards = led;
  }

  /** Returns the shards that the latest leader had when it got its role. */
  Set<String> shards() {
    return shards;
  }

  /** Returns the node that has the role of another. */
  String actor(String role) {
    return nodes.getOrDefault(role, role);
  }

  /** Returns the predecessor of the latest leader. */
  Optional<String> deposed() {
    return deposed;
  }

  /** Gives a node of a service a role, and its former role to the node that had that. */
  void assign(List<String> service, String role, String node) {
    service.forEach(one -> nodes.putIfAbsent(one, one));
    String displaced = nodes.getOrDefault(role, role);
    nodes.replaceAll((any, actor) -> actor.equals(node) ? displaced : actor);
    nodes.put(role, node);
  }

  /** Returns a fault that names the nodes of its roles. */
  Fault apply(Fault written) {
    if (nodes.isEmpty()) {
      return written;
    }
    var aim = new LinkedHashMap<>(written.aim());
    for (String key : List.of(Parameters.TARGETS, Parameters.SHAPE)) {
      aim.computeIfPresent(key, (any, text) -> NodeNames.replaced(text, nodes));
    }
    return new Fault(written.inject(), written.heal(), aim);
  }
}
