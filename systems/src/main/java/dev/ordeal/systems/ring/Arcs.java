package dev.ordeal.systems.ring;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the arcs of a hash ring whose replicas differ after a membership change. */
final class Arcs {

  private Arcs() {}

  /**
   * Returns the old replica groups of the arcs whose replicas differ on the new ring.
   *
   * <p>Both preference lists are constant between adjacent tokens of the union of both rings.
   */
  static Set<List<String>> oldGroups(HashRing before, HashRing after, int replicas) {
    var ends = new TreeSet<Long>();
    for (long token : before.tokens()) {
      ends.add(token);
    }
    for (long token : after.tokens()) {
      ends.add(token);
    }
    Set<List<String>> groups = new LinkedHashSet<>();
    for (long end : ends) {
      List<String> old = before.replicas(end, replicas);
      if (!Set.copyOf(old).equals(Set.copyOf(after.replicas(end, replicas)))) {
        groups.add(old);
      }
    }
    return groups;
  }
}
