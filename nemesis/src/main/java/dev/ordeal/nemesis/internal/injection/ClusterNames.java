package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.internal.DamageTolerance;
import java.util.List;

/** Resolves the names in a plan, each of which is that of a node or of a service. */
public final class ClusterNames {
  private ClusterNames() {}

  /** Returns the names of all nodes, in the cluster's order. */
  public static List<String> all(Cluster cluster) {
    return cluster.nodes().stream().map(Node::name).toList();
  }

  /** Returns the names, with each service replaced by its nodes. */
  public static List<String> nodes(List<String> names, Cluster cluster) {
    return names.stream()
        .flatMap(name -> Services.nodesNamed(cluster, name).stream())
        .distinct()
        .toList();
  }

  /** Returns the services of a stack, or else one service {@code cluster} with all nodes. */
  public static Services asStack(Cluster cluster) {
    var whole =
        new Services.Member("cluster", cluster.backend(), all(cluster), List.of(), false, false);
    return cluster.capability(Services.class).orElse(new Services(List.of(whole)));
  }

  /** Returns the nodes whose services must survive damage to the files of a minority. */
  public static List<String> toleratingDamage(Cluster cluster) {
    return cluster.capability(DamageTolerance.class).map(DamageTolerance::nodes).orElse(List.of());
  }

  /** Returns the end of an error message that lists the services, if there are any. */
  public static String services(Cluster cluster) {
    return cluster
        .capability(Services.class)
        .map(all -> all.all().stream().map(Services.Member::name).toList())
        .map(names -> ", and the services are " + names)
        .orElse("");
  }
}
