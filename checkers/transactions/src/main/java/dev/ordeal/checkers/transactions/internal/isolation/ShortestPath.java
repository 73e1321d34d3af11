package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.Digraph;
import dev.ordeal.checkers.internal.budget.Budget;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds a shortest path by breadth-first search, without visiting vertices that are farther away
 * than the target.
 */
final class ShortestPath {
  private final Digraph graph;
  private final int kinds;

  ShortestPath(Digraph graph, int kinds) {
    this.graph = graph;
    this.kinds = kinds;
  }

  /**
   * Returns the vertices of a shortest path, including both ends, or an empty array if there is no
   * path.
   */
  int[] between(int from, int to) {
    Map<Integer, Integer> after = new HashMap<>();
    var queue = new IntArrayList();
    queue.add(from);
    after.put(from, from);
    for (int at = 0; at < queue.size() && !after.containsKey(to); at++) {
      int vertex = queue.get(at);
      for (int edge = graph.first(vertex); edge != Digraph.NONE; edge = graph.next(edge)) {
        boolean isOne = (kinds >>> graph.kind(edge) & 1) == 1;
        if (isOne && after.putIfAbsent(graph.to(edge), vertex) == null) {
          queue.add(graph.to(edge));
        }
      }
    }
    Budget.spend(20L * queue.size());
    if (!after.containsKey(to)) {
      return new int[0];
    }
    var path = new IntArrayList();
    for (int vertex = to; vertex != from; vertex = after.getOrDefault(vertex, from)) {
      path.add(vertex);
    }
    path.add(from);
    return path.backwards();
  }
}
