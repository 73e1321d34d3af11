package dev.ordeal.harness.cluster.containers;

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
import java.util.stream.Stream;

/**
 * The machines of a Docker Swarm, over which a {@link ContainerBackend} spreads its nodes.
 *
 * <pre>{@code
 * ContainerBackend.of(15, "my/server:1.2").on(Swarm.of("rack"))
 * }</pre>
 *
 * <p>As with the Docker CLI, an engine is specified by a context name or by an address such as
 * {@code ssh://user@host}, {@code tcp://host:2376} or {@code unix:///path}.
 */
public final class Swarm {
  private static final String ARCHITECTURE = "node.platform.arch";

  private final List<String> engines;
  private final List<Constraint> constraints;
  private final boolean apart;

  private Swarm(List<String> engines, List<Constraint> constraints, boolean apart) {
    this.engines = List.copyOf(engines);
    this.constraints = List.copyOf(constraints);
    this.apart = apart;
  }

  /**
   * Returns the Docker Swarm that the given manager belongs to.
   *
   * @param manager the Docker context name or the address of a swarm manager; {@code default} is
   *     this machine's engine
   * @param others the context names or addresses of the other engines to use. If there are none,
   *     all machines of the swarm are used, and are reached with the same user, port and
   *     certificates as the manager
   */
  public static Swarm of(String manager, String... others) {
    return new Swarm(
        Stream.concat(Stream.of(manager), Stream.of(others)).toList(), List.of(), false);
  }

  /** Returns a copy that places at most one node on each machine. */
  public Swarm apart() {
    return new Swarm(engines, constraints, true);
  }

  /**
   * Returns a copy that places nodes only on machines that satisfy a constraint. The syntax is that
   * of Docker services: {@code node.labels.rack == a} or {@code node.hostname != box}.
   *
   * @param nodes the names of the constrained nodes, such as {@code n1}; if empty, all nodes
   * @throws IllegalArgumentException if the constraint is malformed
   */
  public Swarm where(String constraint, String... nodes) {
    var more = new ArrayList<>(constraints);
    more.add(Constraint.of(constraint, List.of(nodes)));
    return new Swarm(engines, more, apart);
  }

  /** Returns the endpoints of the manager and the other engines. */
  List<String> engines() {
    return engines;
  }

  /**
   * Assigns each node to the eligible machine that has the fewest nodes so far.
   *
   * @throws SetupFailure if no machine is eligible for a node
   */
  Map<String, Machine> place(List<String> nodes, List<Machine> machines) {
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
          ("the machines of the swarm have different architectures, %s: choose one, as in")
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
