package dev.ordeal.checkers.store;

import dev.ordeal.history.Op;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One node's view of a consistent-hash ring, as it reported it in response to the {@code placement}
 * operation.
 *
 * @param node the responding node
 * @param version the version of the view
 * @param members the nodes that own keys
 * @param virtualNodes the number of virtual nodes per member; 0 if there is no ring
 * @param owners the primary node of each key in a sample of keys; all views use the same sample
 * @param owned each node's share of the key space
 * @param op the response
 */
record ReportedRing(
    String node,
    long version,
    Set<String> members,
    long virtualNodes,
    List<?> owners,
    Map<String, Double> owned,
    Op op) {

  /** Returns the view in a response, or empty if the response lacks a version or members. */
  static Optional<ReportedRing> of(Op op) {
    if (!(op.value() instanceof Map<?, ?> result)
        || !(result.get("version") instanceof Long version)
        || !(result.get("members") instanceof List<?> members)) {
      return Optional.empty();
    }
    var names = new TreeSet<String>();
    members.forEach(member -> names.add(String.valueOf(member)));
    long points = result.get("virtual-nodes") instanceof Long number ? number : 0;
    List<?> owners = result.get("owners") instanceof List<?> list ? list : List.of();
    String node = String.valueOf(result.get("node"));
    return Optional.of(
        new ReportedRing(node, version, names, points, owners, shares(result.get("owned")), op));
  }

  private static Map<String, Double> shares(@Nullable Object owned) {
    var shares = new LinkedHashMap<String, Double>();
    if (owned instanceof Map<?, ?> map) {
      map.forEach((node, share) -> {
        if (share instanceof Number number) {
          shares.put(String.valueOf(node), number.doubleValue());
        }
      });
    }
    return shares;
  }
}
