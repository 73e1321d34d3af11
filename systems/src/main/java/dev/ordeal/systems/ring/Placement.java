package dev.ordeal.systems.ring;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Maps keys to the nodes that store them. */
interface Placement {

  /**
   * Returns the preference list of a key: all members, in the order in which they are chosen as its
   * replicas.
   */
  List<String> preference(String key);

  /** Returns the replicas of a key: the first {@code count} nodes of its preference list. */
  default List<String> replicas(String key, int count) {
    List<String> all = preference(key);
    return all.subList(0, Math.min(count, all.size()));
  }

  /** Returns, for each member, the fraction of all keys for which it is the first replica. */
  SortedMap<String, Double> owned();

  /** Returns the tokens of each member, or an empty map if this placement has no tokens. */
  Map<String, List<Long>> points();
}
