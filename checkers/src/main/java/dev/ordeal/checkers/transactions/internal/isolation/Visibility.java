package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.Digraph;
import dev.ordeal.checkers.internal.StrongComponents;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Tells whom a transaction saw who wrote what it read. Of each client the last one is enough: those
 * before it came before it.
 */
final class Visibility {
  private static final int NOBODY = -1;

  /** Hears that a reader saw another one that wrote the key of what it read. */
  interface Teller {
    void saw(int reader, int read, int other);
  }

  private final Transactions txns;
  private final int[] writers;
  private final Teller teller;

  /** Per key who wrote it last, of the client that is looked at. */
  private final int[] lastWriter;

  Visibility(Transactions txns, int[] writers, Teller teller) {
    this.txns = txns;
    this.writers = writers;
    this.teller = teller;
    lastWriter = new int[txns.keys()];
    Arrays.fill(lastWriter, NOBODY);
  }

  /**
   * Tells all.
   *
   * @param graph who read of whom, and who was whose client's next: without a circle
   */
  void tell(Rule rule, int[][] clients, Digraph graph) {
    switch (rule) {
      case MONOTONIC -> IntStream.range(0, txns.count()).forEach(txn -> direct(txn, true));
      case ATOMIC -> {
        IntStream.range(0, txns.count()).forEach(txn -> direct(txn, false));
        for (int[] client : clients) {
          own(client);
        }
      }
      case CAUSAL -> {
        int[] order = order(graph);
        int[] latest = new int[txns.count()];
        int[] places = new int[txns.count()];
        Arrays.fill(places, NOBODY);
        for (int[] client : clients) {
          IntStream.range(0, client.length).forEach(at -> places[client[at]] = at);
          causal(client, graph, order, latest, places);
          IntStream.of(client).forEach(txn -> places[txn] = NOBODY);
        }
      }
      default -> throw new IllegalArgumentException(rule + " needs an order of versions");
    }
  }

  /** Of those it read something of, the ones that also wrote something else that it read. */
  private void direct(int txn, boolean isEarlierOnly) {
    int begin = txns.reads()[txn];
    int end = txns.reads()[txn + 1];
    for (int read = begin; read < end; read++) {
      for (int seen = begin; seen < (isEarlierOnly ? read : end); seen++) {
        int version = txns.readVersions()[seen];
        if (seen != read && version != Transactions.INITIAL) {
          tell(txn, read, writers[version]);
        }
      }
    }
  }

  private void tell(int reader, int read, int other) {
    boolean isWritten = txns.versionOf(other, txns.readKeys()[read]) != Transactions.INITIAL;
    if (other != reader && isWritten) {
      teller.saw(reader, read, other);
    }
  }

  /** What a client read that it had written itself, in an earlier transaction. */
  private void own(int[] client) {
    for (int txn : client) {
      tellLast(txn);
      wrote(txn);
    }
    forget(client);
  }

  private void tellLast(int txn) {
    for (int read = txns.reads()[txn]; read < txns.reads()[txn + 1]; read++) {
      int other = lastWriter[txns.readKeys()[read]];
      if (other != NOBODY && other != txn) {
        teller.saw(txn, read, other);
      }
    }
  }

  private void wrote(int txn) {
    for (int version = txns.writes()[txn]; version < txns.writes()[txn + 1]; version++) {
      lastWriter[txns.writeKeys()[version]] = txn;
    }
  }

  private void forget(int[] client) {
    for (int txn : client) {
      for (int version = txns.writes()[txn]; version < txns.writes()[txn + 1]; version++) {
        lastWriter[txns.writeKeys()[version]] = NOBODY;
      }
    }
  }

  private int[] order(Digraph graph) {
    int[] component = StrongComponents.of(graph, ~0);
    int[] order = new int[component.length];
    for (int txn = 0; txn < component.length; txn++) {
      order[component.length - 1 - component[txn]] = txn;
    }
    return order;
  }

  /**
   * Who saw how much of a client, and what of that it had written: the others are looked at in the
   * order of how much they saw.
   *
   * @param order all transactions, so that each comes after those it saw
   * @param latest room for one number each
   * @param places per transaction its place among those of this client, if it is one
   */
  private void causal(int[] client, Digraph graph, int[] order, int[] latest, int[] places) {
    Arrays.fill(latest, NOBODY);
    for (int txn : order) {
      int told = Math.max(latest[txn], places[txn]);
      if (told > NOBODY) {
        for (int edge = graph.first(txn); edge != Digraph.NONE; edge = graph.next(edge)) {
          // What is told meanwhile is no sight: it joins the graph, but goes no further.
          if (graph.kind(edge) != Link.OVERWROTE.ordinal()) {
            latest[graph.to(edge)] = Math.max(latest[graph.to(edge)], told);
          }
        }
      }
    }
    tellInOrder(client, latest);
  }

  private void tellInOrder(int[] client, int[] latest) {
    int[] begin = new int[client.length + 1];
    IntStream.of(latest).filter(saw -> saw != NOBODY).forEach(saw -> begin[saw + 1]++);
    for (int i = 0; i < client.length; i++) {
      begin[i + 1] += begin[i];
    }
    int[] sorted = new int[begin[client.length]];
    int[] next = begin.clone();
    for (int txn = 0; txn < latest.length; txn++) {
      if (latest[txn] != NOBODY) {
        sorted[next[latest[txn]]++] = txn;
      }
    }
    for (int i = 0; i < client.length; i++) {
      wrote(client[i]);
      for (int at = begin[i]; at < begin[i + 1]; at++) {
        tellLast(sorted[at]);
      }
    }
    forget(client);
  }
}
