package dev.ordeal.checkers.transactions.internal.isolation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * A stable topological sort of the versions of a key, used by the isolation checker. Versions keep
 * their previous relative order wherever the ordering constraints allow.
 */
final class StableSort {
  private final Map<Integer, List<Integer>> after = new HashMap<>();
  private final Map<Integer, Integer> waits = new HashMap<>();
  private final IntArrayList sorted = new IntArrayList();
  private int[] circle = {};

  /**
   * Sorts the given versions.
   *
   * @param places each version's position in the previous order
   * @param pairs constraints, each a pair of versions of which the first must come first
   */
  StableSort(int[] versions, int[] places, List<int[]> pairs) {
    for (int[] pair : pairs) {
      after.computeIfAbsent(pair[0], any -> new ArrayList<>()).add(pair[1]);
      waits.merge(pair[1], 1, Integer::sum);
    }
    var free = new PriorityQueue<Integer>(Comparator.comparingInt(version -> places[version]));
    for (int version : versions) {
      if (!waits.containsKey(version)) {
        free.add(version);
      }
    }
    while (!free.isEmpty()) {
      int version = free.remove();
      sorted.add(version);
      for (int later : after.getOrDefault(version, List.of())) {
        if (waits.merge(later, -1, Integer::sum) == 0) {
          free.add(later);
        }
      }
    }
    if (sorted.size() < versions.length) {
      circle = findCircle();
    }
  }

  int[] sorted() {
    return sorted.toArray();
  }

  /** Returns a cycle of constraints, or an empty array if the sort succeeded. */
  int[] circle() {
    return circle;
  }

  /**
   * Finds a cycle by following predecessors: every unsorted version waits for another unsorted one.
   */
  private int[] findCircle() {
    Map<Integer, Integer> before = new HashMap<>();
    after.forEach((version, later) ->
        later.stream()
            .filter(one -> waits.getOrDefault(one, 0) > 0)
            .filter(one -> waits.getOrDefault(version, 0) > 0)
            .forEach(one -> before.put(one, version)));
    int at = before.keySet().iterator().next();
    Map<Integer, Integer> steps = new HashMap<>();
    while (steps.putIfAbsent(at, steps.size()) == null) {
      at = before.getOrDefault(at, at);
    }
    var back = new IntArrayList();
    int begin = at;
    do {
      back.add(at);
      at = before.getOrDefault(at, at);
    } while (at != begin);
    return back.backwards();
  }
}
