package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.Digraph;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides the rules that ask only what a transaction saw: whoever saw one that wrote a key, and
 * reads there what another wrote, tells that this other one came later. The rule holds if and only
 * if that, what was read, and what clients did goes in no circle (Biswas and Enea 2019; Møldrup and
 * Pavlogiannis, <i>AWDIT</i>, 2025).
 */
final class Saturation implements Visibility.Teller {
  private static final int NOBODY = -1;
  private static final int SEEN = Link.SAW.bit() | Link.SAME_CLIENT.bit();

  private final Transactions txns;
  private final int[] writers;
  private final Digraph graph;

  /** Per edge who tells it by what it read; {@link #NOBODY} if that is one of both. */
  private final IntArrayList tellers = new IntArrayList();

  /** Some who read the first version of a key, and had seen another one that wrote it. */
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
          add(writers[txns.readVersions()[read]], txn, Link.SAW, NOBODY);
        }
      }
    }
    int[][] clients = Clients.of(txns, known);
    for (int[] client : clients) {
      for (int i = 1; i < client.length; i++) {
        add(client[i - 1], client[i], Link.SAME_CLIENT, NOBODY);
      }
    }
    List<int[]> circular = new CycleFinder(graph, SEEN).find(Levels.PROOFS);
    if (circular.isEmpty()) {
      new Visibility(txns, writers, this).tell(rule, clients, graph);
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

  /** Who saw another one that wrote the key of what it read. */
  @Override
  public void saw(int reader, int read, int other) {
    int version = txns.readVersions()[read];
    if (version != Transactions.INITIAL) {
      add(other, writers[version], Link.OVERWROTE, reader);
    } else if (blind.size() < Levels.PROOFS) {
      blind.add(new Blind(reader, other));
    }
  }

  private void add(int from, int to, Link link, int teller) {
    if (from != to) {
      graph.add(from, to, link.ordinal());
      tellers.add(teller);
    }
  }

  /** The order of versions that readers of lists saw. */
  private void addKnown() {
    int[] before = txns.knownBefore();
    for (int version = 0; version < before.length; version++) {
      if (before[version] != Transactions.INITIAL) {
        add(writers[before[version]], writers[version], Link.OVERWROTE, NOBODY);
      }
    }
  }

  /** The transactions of a cycle, and those who tell of it what they saw. */
  private IntStream members(int[] cycle) {
    IntStream members = IntStream.of(cycle);
    for (int i = 0; i < cycle.length; i++) {
      int teller = tellers.get(edge(cycle[i], cycle[(i + 1) % cycle.length]));
      if (teller != NOBODY) {
        members = IntStream.concat(members, path(cycle[i], teller));
      }
    }
    return members;
  }

  /** How one saw another: those from the one that was seen to the one that saw it. */
  private IntStream path(int seen, int by) {
    return IntStream.of(new ShortestPath(graph, SEEN).between(seen, by));
  }

  /** The edge between two, one that needs no third if there is one. */
  private int edge(int from, int to) {
    int found = Digraph.NONE;
    for (int edge = graph.first(from); edge != Digraph.NONE; edge = graph.next(edge)) {
      boolean isBetter = found == Digraph.NONE || tellers.get(edge) == NOBODY;
      if (graph.to(edge) == to && isBetter) {
        found = edge;
      }
    }
    return found;
  }
}
