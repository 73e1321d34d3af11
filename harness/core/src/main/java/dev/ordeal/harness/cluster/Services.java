package dev.ordeal.harness.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The capability of a cluster that consists of named services, such as an application and its
 * database. Each service is also one of the cluster's {@link Roles}.
 *
 * @param all the services, each after its dependencies
 */
public record Services(List<Member> all) {
  /**
   * A service of an open cluster.
   *
   * @param name the service's name, such as {@code app}
   * @param kind what runs it: {@code processes}, {@code containers} or {@code running}
   * @param nodes the names of its nodes: {@code app} for one replica, or {@code app-1}, {@code
   *     app-2} and so on
   * @param dependencies the names of the services to which it connects
   * @param isExempt whether faults must spare its nodes; the links to them are not exempt
   * @param isHttp whether its main port serves HTTP or gRPC
   * @param isJob whether it runs once, as a migration does, and ends before its dependents start
   * @param lossWindow how old the writes may be that a restart loses by design; zero if none
   * @param failsOver whether a standby can take its place in production
   */
  public record Member(
      String name,
      String kind,
      List<String> nodes,
      List<String> dependencies,
      boolean isExempt,
      boolean isHttp,
      boolean isJob,
      Duration lossWindow,
      boolean failsOver) {
    /** Creates an instance with unmodifiable copies of the lists. */
    public Member {
      nodes = List.copyOf(nodes);
      dependencies = List.copyOf(dependencies);
    }

    /** Creates a service that is not a job. */
    public Member(
        String name,
        String kind,
        List<String> nodes,
        List<String> dependencies,
        boolean isExempt,
        boolean isHttp) {
      this(name, kind, nodes, dependencies, isExempt, isHttp, false, Duration.ZERO, false);
    }
  }

  /** Creates an instance with an unmodifiable copy of the list. */
  public Services {
    all = List.copyOf(all);
  }

  /**
   * Returns the names of the nodes that a name stands for: those of the service or role with that
   * name, or else the name itself.
   */
  public static List<String> nodesNamed(Cluster cluster, String name) {
    if (cluster.nodes().stream().anyMatch(node -> node.name().equals(name))) {
      return List.of(name);
    }
    return cluster
        .capability(Services.class)
        .flatMap(services -> services.named(name))
        .map(Member::nodes)
        .or(() ->
            cluster.capability(Roles.class).map(roles -> roles.nodes().get(name)).map(List::copyOf))
        .orElse(List.of(name));
  }

  /** Returns the service with the given name, or empty if there is none. */
  public Optional<Member> named(String service) {
    return all.stream().filter(one -> one.name().equals(service)).findFirst();
  }

  /** Returns the service to which a node belongs, or empty if there is no such node. */
  public Optional<Member> of(String node) {
    return all.stream().filter(one -> one.nodes().contains(node)).findFirst();
  }
}
