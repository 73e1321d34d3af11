package dev.ordeal.nemesis.internal.experiments.catalogue;

import dev.ordeal.checkers.Lease;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Role;
import dev.ordeal.nemesis.internal.triggers.PointFault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a run has seen its system do.
 *
 * @param requests those that recur without faults, and the handshakes; lasting changes come first,
 *     in the order in which they first occurred
 * @param connections the most connections that one node had to another
 * @param settling how long the other threads need to make their lasting changes
 * @param idleLinks the names of the links that have never carried traffic
 * @param peers the services whose nodes exchange traffic
 * @param leaders how many nodes of each service claim to lead, if any does
 * @param called the services that the clients use through their links
 * @param files the kinds of file of each service that tolerates their damage
 * @param seed that of the random experiments
 * @param lease the one that the workload declares
 * @param logsSnapshots whether the trial declares the log line of a snapshot's transfer
 */
public record Discoveries(
    List<SeenRequest> requests,
    List<PointFault> points,
    int connections,
    Duration settling,
    Set<String> idleLinks,
    Set<String> peers,
    Map<String, Integer> leaders,
    Set<String> called,
    Map<String, List<FileKind>> files,
    long seed,
    Optional<Lease> lease,
    boolean logsSnapshots) {
  /** What is known from the topology alone. */
  public static final Discoveries NONE = ofClusters(Set.of());

  /** Returns what a run sees of some clusters with leaders, and of nothing else. */
  public static Discoveries ofClusters(Set<String> services) {
    return new Discoveries(
        List.of(),
        List.of(),
        0,
        Duration.ofSeconds(1),
        Set.of(),
        services,
        services.stream().collect(Collectors.toMap(name -> name, any -> 1)),
        services,
        Map.of(),
        0,
        Optional.empty(),
        false);
  }

  /**
   * Returns whether a service is a cluster. Replicas without a dependency must communicate. If they
   * seem not to, they bypass the links, which the partitions then report.
   */
  public static boolean isCluster(Member service, Set<String> peers) {
    return service.nodes().size() > 1
        && (service.dependencies().isEmpty() || peers.contains(service.name()));
  }

  /** Returns the requests that a service sends under load. */
  List<SeenRequest> from(Member service) {
    return requests.stream()
        .filter(one -> one.from().equals(service.name()) && one.role() != Role.HANDSHAKE)
        .toList();
  }

  /** Returns the requests that a service sends or receives under load. */
  List<SeenRequest> at(Member service) {
    return requests.stream()
        .filter(one -> List.of(one.from(), one.to()).contains(service.name()))
        .filter(one -> one.role() != Role.HANDSHAKE)
        .toList();
  }
}
