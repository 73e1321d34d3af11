package dev.ordeal.nemesis.internal.catalogue;

import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Role;
import dev.ordeal.nemesis.internal.triggers.PointFault;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * What a run has seen its system do.
 *
 * @param requests those that recur without faults, and the handshakes; lasting changes come first
 * @param connections the most connections that one node had to another
 * @param settling how long the other threads need to make their lasting changes
 * @param idleLinks the names of the links that have never carried traffic
 */
public record Discoveries(
    List<SeenRequest> requests,
    List<PointFault> points,
    int connections,
    Duration settling,
    Set<String> idleLinks) {
  /** What is known from the topology alone. */
  public static final Discoveries NONE =
      new Discoveries(List.of(), List.of(), 0, Duration.ofSeconds(1), Set.of());

  /** Returns the requests that a service sends under load. */
  List<SeenRequest> from(Member service) {
    return requests.stream()
        .filter(one -> one.from().equals(service.name()) && one.role() != Role.HANDSHAKE)
        .toList();
  }

  /** Returns the requests that a service receives under load. */
  List<SeenRequest> to(Member service) {
    return requests.stream()
        .filter(one -> one.to().equals(service.name()) && one.role() != Role.HANDSHAKE)
        .toList();
  }
}
