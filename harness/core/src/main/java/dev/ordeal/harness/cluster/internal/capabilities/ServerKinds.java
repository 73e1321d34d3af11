package dev.ordeal.harness.cluster.internal.capabilities;

import java.util.Map;
import java.util.Set;

/**
 * The well-known servers that the services of a stack run.
 *
 * @param byService the kind of each such server, such as {@code mongodb}, by its service's name
 */
public record ServerKinds(Map<String, String> byService) {
  /** Returns whether a service forwards no requests, so that each goes to its shard's leader. */
  public boolean clientsRouteToShards(String service) {
    return Set.of("redis", "kafka").contains(byService.getOrDefault(service, ""));
  }
}
