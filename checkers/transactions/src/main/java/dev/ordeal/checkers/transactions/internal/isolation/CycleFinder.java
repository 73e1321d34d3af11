package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.Digraph;
import dev.ordeal.checkers.internal.StrongComponents;
import dev.ordeal.checkers.internal.budget.Budget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds short cycles that cover many different vertices of a graph: a shortest cycle through each
 * vertex that is not already on a reported cycle.
 */
final class CycleFinder {
  private static final int UNSEEN = -1;

  private final Digraph graph;
  private final int kinds;
  private final int[] component;

  /** The predecessor of each vertex in the current search. */
  private final int[] before;

  private final int[] queue;
  private final boolean[] isInCycle;

  CycleFinder(Digraph graph, int kinds) {
    this.graph = graph;
    this.kinds = kinds;
    component = StrongComponents.of(graph, kinds);
    before = new int[component.length];
    queue = new int[component.length];
    isInCycle = new boolean[component.length];
    Arrays.fill(before, UNSEEN);
  }

  /** Returns at most {@code most} cycles, each as its vertices in edge order. */
  List<int[]> find(int most) {
    int[] sizes = new int[component.length];
    for (int one : component) {
      sizes[one]++;
    }
    var cycles = new ArrayList<int[]>();
    for (int vertex = 0; vertex < component.length && cycles.size() < most; vertex++) {
      if (sizes[component[vertex]] > 1 && !isInCycle[vertex]) {
        int[] cycle = through(vertex);
        for (int member : cycle) {
          isInCycle[member] = true;
        }
        cycles.add(cycle);
      }
    }
    return cycles;
  }

  /** Returns a shortest cycle through a vertex whose component has more than one member. */
  private int[] through(int begin) {
    int end = 1;
    queue[0] = begin;
    int[] cycle = {};
    for (int at = 0; at < end && cycle.length == 0; at++) {
      int vertex = queue[at];
      for (int edge = graph.first(vertex); edge != Digraph.NONE; edge = graph.next(edge)) {
        int target = graph.to(edge);
        if ((kinds >>> graph.kind(edge) & 1) == 0 || component[target] != component[begin]) {
          continue;
        }
        if (target == begin) {
          cycle = path(begin, vertex);
          break;
        }
        if (before[target] == UNSEEN) {
          before[target] = vertex;
          queue[end++] = target;
        }
      }
    }
    Budget.spend(4L * end);
    for (int at = 0; at < end; at++) {
      before[queue[at]] = UNSEEN;
    }
    return cycle;
  }

  private int[] path(int begin, int end) {
    var path = new IntArrayList();
    for (int vertex = end; vertex != begin; vertex = before[vertex]) {
      path.add(vertex);
    }
    path.add(begin);
    return path.backwards();
  }
}
