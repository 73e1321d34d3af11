package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.Digraph;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * What must come before what for a rule to hold, if versions were written in a given order: a graph
 * that has a cycle if and only if it does not.
 *
 * <p>Where a rule speaks of snapshots, a transaction is two events, its snapshot and its commit,
 * and who sees whom says that one's commit came before the other's snapshot. So a cycle has no two
 * anti-dependencies in a row, as Cerone and Gotsman demand (<i>Analysing Snapshot Isolation</i>,
 * 2018). All others are one event each.
 *
 * <p>The events come first among the vertices, then the moments in which transactions ended: with
 * them a few edges say who ended before whom.
 */
final class Dependencies {
  private final Transactions txns;
  private final VersionOrder order;
  private final Rule rule;
  private final boolean isSplit;
  private final int[] writers;
  private final Digraph graph;
  private int moments;

  private Dependencies(Transactions txns, VersionOrder order, Rule rule, Order known) {
    this.txns = txns;
    this.order = order;
    this.rule = rule;
    isSplit = rule == Rule.PREFIX || rule == Rule.SNAPSHOT;
    writers = txns.writers();
    int events = isSplit ? 2 * txns.count() : txns.count();
    int ends = known == Order.TIME ? txns.count() : 0;
    int edges = txns.writeKeys().length + 2 * txns.readKeys().length + events + 3 * ends;
    moments = events;
    graph = new Digraph(events + ends, edges);
  }

  /** The graph of all of them, or of writes and reads alone. */
  static Dependencies of(Transactions txns, VersionOrder order, Rule rule, Order known) {
    var dependencies = new Dependencies(txns, order, rule, known);
    if (rule.isPlain()) {
      dependencies.addKnownWrites();
    } else {
      dependencies.addWrites();
    }
    if (rule != Rule.WRITES) {
      dependencies.addReads();
    }
    if (known != Order.NONE) {
      dependencies.addClients();
    }
    if (known == Order.TIME) {
      dependencies.addTime();
    }
    return dependencies;
  }

  Digraph graph() {
    return graph;
  }

  /** The transaction of which a vertex is an event, or -1 if it is a moment. */
  int txn(int vertex) {
    int events = isSplit ? 2 * txns.count() : txns.count();
    return vertex >= events ? -1 : isSplit ? vertex >> 1 : vertex;
  }

  private int snapshot(int txn) {
    return isSplit ? 2 * txn : txn;
  }

  private int commit(int txn) {
    return isSplit ? 2 * txn + 1 : txn;
  }

  private void add(int from, int to, Link link) {
    if (from != to) {
      graph.add(from, to, link.ordinal());
    }
  }

  /** Whatever the order of the others was: they can always have one that goes with all reads. */
  private void addKnownWrites() {
    int[] before = txns.knownBefore();
    for (int version = 0; version < before.length; version++) {
      if (before[version] != Transactions.INITIAL) {
        add(writers[before[version]], writers[version], Link.OVERWROTE);
      }
    }
  }

  private void addWrites() {
    for (int version = 0; version < writers.length; version++) {
      int next = order.after(txns.writeKeys()[version], version);
      if (next != VersionOrder.NONE) {
        int later = writers[next];
        // To be first says nothing of what the second saw, unless one of both has to see the other.
        int event = rule == Rule.PREFIX ? commit(later) : snapshot(later);
        add(commit(writers[version]), event, Link.OVERWROTE);
      }
    }
    for (int txn = 0; isSplit && txn < txns.count(); txn++) {
      add(snapshot(txn), commit(txn), Link.ITSELF);
    }
  }

  private void addReads() {
    boolean isMissingBad = rule != Rule.COMMITTED;
    for (int txn = 0; txn < txns.count(); txn++) {
      for (int read = txns.reads()[txn]; read < txns.reads()[txn + 1]; read++) {
        int version = txns.readVersions()[read];
        if (version != Transactions.INITIAL) {
          add(commit(writers[version]), snapshot(txn), Link.SAW);
        }
        int next = order.after(txns.readKeys()[read], version);
        if (isMissingBad && next != VersionOrder.NONE && writers[next] != txn) {
          add(snapshot(txn), commit(writers[next]), Link.MISSED);
        }
      }
    }
  }

  private void addClients() {
    Map<Integer, Integer> last = new HashMap<>();
    for (int txn = 0; txn < txns.count(); txn++) {
      Integer before = last.put(txns.sessions()[txn], txn);
      if (before != null) {
        add(commit(before), snapshot(txn), Link.SAME_CLIENT);
      }
    }
  }

  /** Each end is a moment, and whoever begins later comes after it. */
  private void addTime() {
    int[] ended =
        sorted(IntStream.range(0, txns.count()).filter(this::isEnded).toArray(), txns.end());
    int[] begun = sorted(IntStream.range(0, txns.count()).toArray(), txns.begin());
    int next = 0;
    int moment = VersionOrder.NONE;
    for (int txn : begun) {
      for (; next < ended.length && txns.end()[ended[next]] < txns.begin()[txn]; next++) {
        int later = moments++;
        if (moment != VersionOrder.NONE) {
          add(moment, later, Link.ENDED_BEFORE);
        }
        add(commit(ended[next]), later, Link.ENDED_BEFORE);
        moment = later;
      }
      if (moment != VersionOrder.NONE) {
        add(moment, snapshot(txn), Link.ENDED_BEFORE);
      }
    }
  }

  private boolean isEnded(int txn) {
    return txns.end()[txn] < Long.MAX_VALUE;
  }

  /** Most histories are in order already. */
  private static int[] sorted(int[] some, long[] by) {
    boolean isSorted =
        IntStream.range(1, some.length).allMatch(i -> by[some[i - 1]] <= by[some[i]]);
    return isSorted
        ? some
        : IntStream.of(some)
            .boxed()
            .sorted(Comparator.comparingLong(txn -> by[txn]))
            .mapToInt(Integer::intValue)
            .toArray();
  }

  /**
   * The transactions in an order that goes with the graph, if each is one event: where that says
   * nothing, those with the lower figure come first. Who is in a circle is left out.
   */
  int[] inOrder(IntToLongFunction figure) {
    int[] waits = new int[graph.vertices()];
    for (int edge = 0; edge < graph.edges(); edge++) {
      waits[graph.to(edge)]++;
    }
    // A moment is no transaction, and passed as soon as may be.
    var free =
        new PriorityQueue<Integer>(
            Comparator.comparingLong(
                vertex -> txn(vertex) < 0 ? Long.MIN_VALUE : figure.applyAsLong(vertex)));
    IntStream.range(0, waits.length).filter(vertex -> waits[vertex] == 0).forEach(free::add);
    var order = new IntArrayList();
    while (!free.isEmpty()) {
      int vertex = free.remove();
      if (txn(vertex) >= 0) {
        order.add(vertex);
      }
      for (int edge = graph.first(vertex); edge != Digraph.NONE; edge = graph.next(edge)) {
        if (--waits[graph.to(edge)] == 0) {
          free.add(graph.to(edge));
        }
      }
    }
    return order.toArray();
  }

  /** The steps of a cycle of the graph, from transaction to transaction. */
  DependencyCycle circuit(int[] vertices) {
    var steps = new DependencyCycle.Builder(txns, order, writers);
    int begin =
        IntStream.range(0, vertices.length)
            .filter(i -> txn(vertices[i]) >= 0)
            .findFirst()
            .orElse(0);
    int from = txn(vertices[begin]);
    for (int i = 1; i <= vertices.length; i++) {
      int to = vertices[(begin + i) % vertices.length];
      int before = vertices[(begin + i - 1) % vertices.length];
      if (txn(to) >= 0 && txn(to) != from) {
        steps.add(from, txn(to), link(before, to));
        from = txn(to);
      }
    }
    return steps.build();
  }

  private Link link(int from, int to) {
    int kind = Digraph.NONE;
    for (int edge = graph.first(from); edge != Digraph.NONE; edge = graph.next(edge)) {
      // What was read is sure; an order of versions may be a guess.
      boolean isBetter = kind == Digraph.NONE || graph.kind(edge) == Link.SAW.ordinal();
      if (graph.to(edge) == to && isBetter) {
        kind = graph.kind(edge);
      }
    }
    return Link.values()[kind];
  }
}
