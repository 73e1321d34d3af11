package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.Digraph;
import dev.ordeal.checkers.internal.StrongComponents;
import dev.ordeal.checkers.internal.budget.Budget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds cycles with at most one anti-dependency, which parallel snapshot isolation forbids (Cerone
 * and Gotsman, <i>Analysing Snapshot Isolation</i>, 2018). If the other edges are acyclic, they
 * define a topological order, along which reachability is propagated for 64 anti-dependencies at a
 * time.
 */
final class ParallelCycles {
  private static final int AT_ONCE = Long.SIZE;
  private static final int SURE = ~Dependency.RW.bit();

  private final Digraph graph;

  /** For each vertex, its position in reverse topological order, ignoring anti-dependencies. */
  private final int[] place;

  private final long[] reached;
  private final List<int[]> cycles = new ArrayList<>();
  private final int most;

  private ParallelCycles(Digraph graph, int most) {
    this.graph = graph;
    this.most = most;
    place = StrongComponents.of(graph, SURE);
    reached = new long[place.length];
  }

  static List<int[]> find(Digraph graph, int most) {
    List<int[]> plain = new CycleFinder(graph, SURE).find(most);
    return plain.isEmpty() ? new ParallelCycles(graph, most).find() : plain;
  }

  private List<int[]> find() {
    int[] component = StrongComponents.of(graph, ~0);
    int[] byComponent =
        IntStream.range(0, component.length)
            .boxed()
            .sorted((a, b) -> order(component, a, b))
            .mapToInt(Integer::intValue)
            .toArray();
    int begin = 0;
    for (int end = 1; end <= byComponent.length && cycles.size() < most; end++) {
      if (end == byComponent.length
          || component[byComponent[end]] != component[byComponent[begin]]) {
        if (end - begin > 1) {
          search(Arrays.copyOfRange(byComponent, begin, end), component);
        }
        begin = end;
      }
    }
    return cycles;
  }

  private int order(int[] component, int a, int b) {
    int first = Integer.compare(component[a], component[b]);
    return first == 0 ? Integer.compare(place[b], place[a]) : first;
  }

  /** Searches one component, whose members are in topological order. */
  private void search(int[] members, int[] component) {
    var missed = new IntArrayList();
    for (int vertex : members) {
      for (int edge = graph.first(vertex); edge != Digraph.NONE; edge = graph.next(edge)) {
        if (isMiss(edge) && component[graph.to(edge)] == component[vertex]) {
          missed.add(vertex);
          missed.add(graph.to(edge));
        }
      }
    }
    for (int from = 0; from < missed.size() && cycles.size() < most; from += 2 * AT_ONCE) {
      search(members, component, missed, from, Math.min(missed.size(), from + 2 * AT_ONCE));
    }
  }

  private boolean isMiss(int edge) {
    return graph.kind(edge) == Dependency.RW.ordinal();
  }

  private void search(int[] members, int[] component, IntArrayList missed, int from, int to) {
    Budget.spend(6L * members.length);
    for (int at = from; at < to; at += 2) {
      reached[missed.get(at + 1)] |= 1L << (at - from) / 2;
    }
    for (int vertex : members) {
      for (int edge = graph.first(vertex); edge != Digraph.NONE; edge = graph.next(edge)) {
        if (!isMiss(edge) && component[graph.to(edge)] == component[vertex]) {
          reached[graph.to(edge)] |= reached[vertex];
        }
      }
    }
    for (int at = from; at < to && cycles.size() < most; at += 2) {
      if ((reached[missed.get(at)] >>> (at - from) / 2 & 1) == 1) {
        cycles.add(cycle(missed.get(at), missed.get(at + 1)));
      }
    }
    for (int vertex : members) {
      reached[vertex] = 0;
    }
  }

  /**
   * Returns the cycle that consists of an anti-dependency from reader to writer and a path back
   * without another.
   */
  private int[] cycle(int reader, int writer) {
    int[] path = new ShortestPath(graph, SURE).between(writer, reader);
    int[] cycle = new int[path.length];
    cycle[0] = reader;
    System.arraycopy(path, 0, cycle, 1, path.length - 1);
    return cycle;
  }
}
