package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.Digraph;
import dev.ordeal.checkers.internal.budget.Budget;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks the isolation levels that constrain only which writes a transaction sees, such as read
 * atomic and causal consistency. If a transaction has seen one writer of a key but reads another
 * writer's version, the version that it read must be the later one. The level is satisfied if and
 * only if the ordering edges inferred in this way, the read dependencies and session order are
 * acyclic (Biswas and Enea 2019; Møldrup and Pavlogiannis, <i>AWDIT</i>, 2025).
 */
final class Saturation implements Visibility.WriterSink {
  private static final int NONE = -1;
  private static final long BYTES_PER_EDGE = 20;

  /**
   * This many edges per read are exempt from the memory bound. Causal consistency infers up to one
   * edge per read and client, so only histories with more clients can reach the bound.
   */
  private static final long EDGES_PER_READ = 20;

  private static final int SEEN = Dependency.WR.bit() | Dependency.SAME_CLIENT.bit();

  private final Transactions txns;
  private final int[] writers;
  private final Digraph graph;

  /** For each inferred edge, the reader that implies it; {@link #NONE} for a direct dependency. */
  private final IntArrayList observers = new IntArrayList();

  /** Transactions that read a key's initial version although they had seen a writer of that key. */
  private final List<Blind> blind = new ArrayList<>();

  private record Blind(int reader, int overlooked) {}

  private Saturation(Transactions txns) {
    this.txns = txns;
    writers = txns.writers();
    graph = new Digraph(txns.count(), 2 * txns.readKeys().length + txns.count());
  }

  static Decision decide(Transactions txns, Rule rule, Order known) {
    return new Saturation(txns).decide(rule, known);
  }

  private Decision decide(Rule rule, Order known) {
    for (int txn = 0; txn < txns.count(); txn++) {
      for (int read = txns.reads()[txn]; read < txns.reads()[txn + 1]; read++) {
        if (txns.readVersions()[read] != Transactions.INITIAL) {
          add(writers[txns.readVersions()[read]], txn, Dependency.WR, NONE);
        }
      }
    }
    int[][] clients = Clients.of(txns, known);
    for (int[] client : clients) {
      for (int i = 1; i < client.length; i++) {
        add(client[i - 1], client[i], Dependency.SAME_CLIENT, NONE);
      }
    }
    List<int[]> circular = new CycleFinder(graph, SEEN).find(Levels.PROOFS);
    if (circular.isEmpty()) {
      new Visibility(txns, writers, this).report(rule, clients, graph);
      addKnown();
    }
    List<int[]> cycles =
        circular.isEmpty() ? new CycleFinder(graph, ~0).find(Levels.PROOFS) : circular;
    List<IntStream> proofs =
        Stream.concat(
                blind.stream().map(one -> path(one.overlooked(), one.reader())),
                cycles.stream().map(this::members))
            .toList();
    return proofs.isEmpty() ? Decision.kept() : Decision.broken(proofs, List.of());
  }

  /** Records that a reader had seen another writer of the key that it read. */
  @Override
  public void saw(int reader, int read, int other) {
    int version = txns.readVersions()[read];
    if (version != Transactions.INITIAL) {
      add(other, writers[version], Dependency.WW, reader);
      long index = EDGES_PER_READ * txns.readKeys().length + txns.count();
      Budget.hold(BYTES_PER_EDGE * (graph.edges() - index));
    } else if (blind.size() < Levels.PROOFS) {
      blind.add(new Blind(reader, other));
    }
  }

  private void add(int from, int to, Dependency dependency, int observer) {
    if (from != to) {
      graph.add(from, to, dependency.ordinal());
      observers.add(observer);
    }
  }

  /** Adds the version order that list reads revealed. */
  private void addKnown() {
    int[] before = txns.knownBefore();
    for (int version = 0; version < before.length; version++) {
      if (before[version] != Transactions.INITIAL) {
        add(writers[before[version]], writers[version], Dependency.WW, NONE);
      }
    }
  }

  /** Returns the transactions of a cycle, plus those that imply its inferred edges. */
  private IntStream members(int[] cycle) {
    IntStream members = IntStream.of(cycle);
    for (int i = 0; i < cycle.length; i++) {
      int observer = observers.get(edge(cycle[i], cycle[(i + 1) % cycle.length]));
      if (observer != NONE) {
        members = IntStream.concat(members, path(cycle[i], observer));
      }
    }
    return members;
  }

  /** Returns the chain of transactions through which one transaction saw another. */
  private IntStream path(int seen, int by) {
    return IntStream.of(new ShortestPath(graph, SEEN).between(seen, by));
  }

  /**
   * Returns an edge between two transactions, preferring a direct dependency to an inferred one.
   */
  private int edge(int from, int to) {
    int found = Digraph.NONE;
    for (int edge = graph.first(from); edge != Digraph.NONE; edge = graph.next(edge)) {
      boolean isBetter = found == Digraph.NONE || observers.get(edge) == NONE;
      if (graph.to(edge) == to && isBetter) {
        found = edge;
      }
    }
    return found;
  }
}
