package dev.ordeal.harness.internal.containers.swarm;

import dev.ordeal.harness.cluster.SetupFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The machines of a swarm, and the rules by which nodes are placed on them.
 *
 * @param engines the endpoints of the manager and the other engines
 * @param constraints the rules that a node's machine must satisfy
 * @param apart whether a machine takes at most one node
 */
public record Placement(List<String> engines, List<Constraint> constraints, boolean apart) {
  private static final String ARCHITECTURE = "node.platform.arch";

  /**
   * Assigns each node to the eligible machine that has the fewest nodes so far.
   *
   * @throws SetupFailure if no machine is eligible for a node
   */
  public Map<String, Machine> place(List<String> nodes, List<Machine> machines) {
    var load = new HashMap<Machine, Integer>();
    var places = new LinkedHashMap<String, Machine>();
    for (String node : nodes) {
      var machine =
          machines.stream()
              .filter(Machine::takesNodes)
              .filter(one -> constraints.stream().allMatch(rule -> rule.allows(node, one)))
              .filter(one -> !apart || !load.containsKey(one))
              .min(Comparator.comparing(one -> load.getOrDefault(one, 0)))
              .orElseThrow(() -> nowhere(node, machines));
      load.merge(machine, 1, Integer::sum);
      places.put(node, machine);
    }
    requireOneKind(load.keySet());
    return places;
  }

  /** Requires a single architecture, because images are copied between the machines. */
  private static void requireOneKind(Set<Machine> machines) {
    var kinds = new TreeSet<String>();
    machines.forEach(machine -> kinds.add(machine.attributes().getOrDefault(ARCHITECTURE, "")));
    if (kinds.size() > 1) {
      throw new SetupFailure(
          "the machines of the swarm have different architectures, %s: choose one, as in"
              .concat(" .where(\"%s == %s\")")
              .formatted(kinds, ARCHITECTURE, kinds.last()));
    }
  }

  private SetupFailure nowhere(String node, List<Machine> machines) {
    var rules = new ArrayList<String>();
    constraints.stream()
        .filter(rule -> rule.nodes().isEmpty() || rule.nodes().contains(node))
        .forEach(rule -> rules.add(rule.toString()));
    if (apart) {
      rules.add("at most one node per machine");
    }
    if (!machines.stream().allMatch(Machine::takesNodes)) {
      rules.add(Machine.AVAILABILITY + " == " + Machine.ACTIVE);
    }
    return new SetupFailure(
        ("no machine of the swarm is eligible for %s (%s) among %s: add a machine, label one"
                    + " (docker node update")
                .formatted(
                    node,
                    String.join(", ", rules),
                    machines.stream().map(Machine::name).collect(Collectors.joining(", ")))
            + " --label-add), or relax the constraints");
  }

  @Override
  public String toString() {
    return "the swarm of " + engines.get(0);
  }
}
