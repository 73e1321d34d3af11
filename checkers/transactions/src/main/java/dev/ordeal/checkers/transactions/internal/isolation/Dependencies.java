package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.Digraph;
import dev.ordeal.checkers.internal.budget.Budget;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The dependency graph of transactions under a given version order. It is built so that it has a
 * cycle if and only if an isolation rule is violated.
 *
 * <p>For rules with snapshots, each transaction is split into two events, its snapshot and its
 * commit, and a transaction sees another if the other's commit precedes its snapshot. A cycle then
 * cannot have two consecutive anti-dependencies, as Cerone and Gotsman require (<i>Analysing
 * Snapshot Isolation</i>, 2018). For all other rules, each transaction is one event.
 *
 * <p>The first vertices are the events. They are followed by one vertex per completion time, which
 * allows real-time order to be encoded with few edges.
 */
final class Dependencies {
  /** The work of adding an edge and finding the components of the graph. */
  private static final long WORK_PER_EDGE = 6;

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
    Budget.spend(WORK_PER_EDGE * (events + ends + edges));
    moments = events;
    graph = new Digraph(events + ends, edges);
  }

  /** Builds the graph with the kinds of dependencies that the rule and the order require. */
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

  /** Returns the transaction that a vertex belongs to, or -1 if the vertex is a completion time. */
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

  private void add(int from, int to, Dependency dependency) {
    if (from != to) {
      graph.add(from, to, dependency.ordinal());
    }
  }

  /**
   * Adds only the observed version order. The other versions can always be ordered consistently
   * with all reads.
   */
  private void addKnownWrites() {
    int[] before = txns.knownBefore();
    for (int version = 0; version < before.length; version++) {
      if (before[version] != Transactions.INITIAL) {
        add(writers[before[version]], writers[version], Dependency.WW);
      }
    }
  }

  private void addWrites() {
    for (int version = 0; version < writers.length; version++) {
      int next = order.after(txns.writeKeys()[version], version);
      if (next != VersionOrder.NONE) {
        int later = writers[next];
        // Version order implies visibility only if the rule requires conflicting writers to see
        // each other.
        int event = rule == Rule.PREFIX ? commit(later) : snapshot(later);
        add(commit(writers[version]), event, Dependency.WW);
      }
    }
    for (int txn = 0; isSplit && txn < txns.count(); txn++) {
      add(snapshot(txn), commit(txn), Dependency.ITSELF);
    }
  }

  private void addReads() {
    boolean isMissingBad = rule != Rule.COMMITTED;
    for (int txn = 0; txn < txns.count(); txn++) {
      for (int read = txns.reads()[txn]; read < txns.reads()[txn + 1]; read++) {
        int version = txns.readVersions()[read];
        if (version != Transactions.INITIAL) {
          add(commit(writers[version]), snapshot(txn), Dependency.WR);
        }
        int next = order.after(txns.readKeys()[read], version);
        if (isMissingBad && next != VersionOrder.NONE && writers[next] != txn) {
          add(snapshot(txn), commit(writers[next]), Dependency.RW);
        }
      }
    }
  }

  private void addClients() {
    Map<Integer, Integer> last = new HashMap<>();
    for (int txn = 0; txn < txns.count(); txn++) {
      Integer before = last.put(txns.sessions()[txn], txn);
      if (before != null) {
        add(commit(before), snapshot(txn), Dependency.SAME_CLIENT);
      }
    }
  }

  /** Adds real-time order: each completion time precedes every transaction that begins later. */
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
          add(moment, later, Dependency.ENDED_BEFORE);
        }
        add(commit(ended[next]), later, Dependency.ENDED_BEFORE);
        moment = later;
      }
      if (moment != VersionOrder.NONE) {
        add(moment, snapshot(txn), Dependency.ENDED_BEFORE);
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
    if (isSorted) {
      return some;
    }
    // If a time and a transaction fit into one long, nothing needs to be boxed.
    int bits = Integer.SIZE - Integer.numberOfLeadingZeros(by.length);
    long first = by[some[0]];
    long reach = 1L << (Long.SIZE - 2 - bits);
    if (IntStream.of(some).allMatch(txn -> by[txn] > first - reach && by[txn] < first + reach)) {
      return IntStream.of(some)
          .mapToLong(txn -> ((by[txn] - first) << bits) | txn)
          .sorted()
          .mapToInt(both -> (int) (both & ((1L << bits) - 1)))
          .toArray();
    }
    return IntStream.of(some)
        .boxed()
        .sorted(Comparator.comparingLong(txn -> by[txn]))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  /**
   * Returns the transactions in topological order, preferring lower values of {@code metric}. Each
   * transaction must be a single event. Transactions on or after a cycle are omitted.
   */
  int[] inOrder(IntToLongFunction metric) {
    int[] waits = inDegrees();
    // Completion times are not transactions, so they are processed as early as possible.
    var free =
        new PriorityQueue<Integer>(
            Comparator.comparingLong(
                vertex -> txn(vertex) < 0 ? Long.MIN_VALUE : metric.applyAsLong(vertex)));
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

  /** Returns the transactions in any topological order, except those on or after a cycle. */
  int[] inOrder() {
    int[] waits = inDegrees();
    int[] free = new int[waits.length];
    int size = 0;
    for (int vertex = 0; vertex < waits.length; vertex++) {
      if (waits[vertex] == 0) {
        free[size++] = vertex;
      }
    }
    for (int at = 0; at < size; at++) {
      for (int edge = graph.first(free[at]); edge != Digraph.NONE; edge = graph.next(edge)) {
        if (--waits[graph.to(edge)] == 0) {
          free[size++] = graph.to(edge);
        }
      }
    }
    return IntStream.of(free).limit(size).filter(vertex -> txn(vertex) >= 0).toArray();
  }

  private int[] inDegrees() {
    int[] degrees = new int[graph.vertices()];
    for (int edge = 0; edge < graph.edges(); edge++) {
      degrees[graph.to(edge)]++;
    }
    return degrees;
  }

  /** Converts a cycle of vertices to a cycle of dependencies between transactions. */
  DependencyCycle cycle(int[] vertices) {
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
        steps.add(from, txn(to), dependency(before, to));
        from = txn(to);
      }
    }
    return steps.build();
  }

  private Dependency dependency(int from, int to) {
    int kind = Digraph.NONE;
    for (int edge = graph.first(from); edge != Digraph.NONE; edge = graph.next(edge)) {
      // Prefer a read dependency, which is certain; the version order may be a guess.
      boolean isBetter = kind == Digraph.NONE || graph.kind(edge) == Dependency.WR.ordinal();
      if (graph.to(edge) == to && isBetter) {
        kind = graph.kind(edge);
      }
    }
    return Dependency.values()[kind];
  }
}
