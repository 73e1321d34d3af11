package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import java.util.List;
import java.util.function.Function;

/**
 * One end of a link in plan text: names joined by {@code +}, or {@code rest} for all nodes that are
 * not at the other end. The name {@code leader} stands for the current leader. Text that is itself
 * the name of a node, service or role means only that.
 *
 * @param names the nodes, services and roles that the text names; empty for {@code rest}
 * @param nodes the nodes of these names
 * @param all all nodes
 */
record Side(List<String> names, List<String> nodes, List<String> all) {
  static final String REST = "rest";
  static final String LEADER = "leader";

  /** Resolves a side, given the names of all nodes. */
  static Side of(String text, List<String> all) {
    return of(text, all, List::of);
  }

  /** Resolves a side, which may name services and roles. */
  static Side of(String text, Cluster cluster) {
    return of(text, ClusterNames.all(cluster), name -> members(name, cluster));
  }

  /** Returns whether a name stands for whichever node leads. */
  static boolean isLeader(String name, Cluster cluster) {
    return name.equals(LEADER)
        && Services.nodesNamed(cluster, name).equals(List.of(name))
        && !ClusterNames.all(cluster).contains(name);
  }

  private static List<String> members(String name, Cluster cluster) {
    return isLeader(name, cluster)
        ? cluster.capability(Leadership.class).flatMap(Leadership::leader).map(Node::name).stream()
            .toList()
        : Services.nodesNamed(cluster, name);
  }

  private static Side of(String text, List<String> all, Function<String, List<String>> members) {
    List<String> names =
        all.containsAll(members.apply(text))
            ? List.of(text)
            : text.equals(REST) ? List.of() : List.of(text.split("\\+", -1));
    var nodes = names.stream().flatMap(name -> members.apply(name).stream()).distinct().toList();
    return new Side(names, nodes, all);
  }

  /** Returns the nodes at this end of a link that has the given other end. */
  List<String> facing(Side opposite) {
    return names.isEmpty() ? opposite.rest() : nodes;
  }

  /** Returns the nodes that this side does not name. */
  List<String> rest() {
    return all.stream().filter(node -> !nodes.contains(node)).toList();
  }
}
