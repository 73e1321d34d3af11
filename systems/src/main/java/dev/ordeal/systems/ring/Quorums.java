package dev.ordeal.systems.ring;

import dev.ordeal.systems.replicated.Majority;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The quorum system of one key in one membership view of the hash ring. A quorum is a majority of
 * the key's replicas. While the replicas change, it is a joint quorum: a majority of the old
 * replicas and a majority of the new ones.
 *
 * @param groups the current replicas, and also the old ones if they differ
 */
record Quorums(List<List<String>> groups) {

  /** Returns the quorums for the given current and previous replicas. */
  static Quorums of(List<String> replicas, List<String> before) {
    return Set.copyOf(replicas).equals(Set.copyOf(before))
        ? new Quorums(List.of(replicas))
        : new Quorums(List.of(replicas, before));
  }

  /** Returns whether the replicas are changing, so that joint quorums are needed. */
  boolean isJoint() {
    return groups.size() > 1;
  }

  /** Returns all old and new replicas. */
  Set<String> nodes() {
    var nodes = new LinkedHashSet<String>();
    groups.forEach(nodes::addAll);
    return nodes;
  }

  /** Returns whether the given nodes form a quorum. */
  boolean reached(Set<String> nodes) {
    return groups.stream().allMatch(group -> Majority.isIn(nodes, group));
  }

  /** Returns whether a quorum is possible without the given nodes. */
  boolean reachableWithout(Set<String> nodes) {
    var others = nodes();
    others.removeAll(nodes);
    return reached(others);
  }
}
