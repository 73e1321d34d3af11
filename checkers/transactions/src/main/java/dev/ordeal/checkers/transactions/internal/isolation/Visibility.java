package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.Digraph;
import dev.ordeal.checkers.internal.StrongComponents;
import dev.ordeal.checkers.internal.budget.Budget;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Finds, for each read in a transaction, the other transactions that wrote the same key and are
 * visible to the reader under an isolation level's visibility rule. Of the visible writers from one
 * client, only the last is reported, because session order implies the earlier ones.
 */
final class Visibility {
  private static final int NO_TXN = -1;

  /** A callback that receives each visible writer of the key that a transaction read. */
  interface WriterSink {
    void saw(int reader, int read, int other);
  }

  private final Transactions txns;
  private final int[] writers;
  private final WriterSink sink;

  /** For each key, its last writer among the current client's transactions. */
  private final int[] lastWriter;

  Visibility(Transactions txns, int[] writers, WriterSink sink) {
    this.txns = txns;
    this.writers = writers;
    this.sink = sink;
    lastWriter = new int[txns.keys()];
    Arrays.fill(lastWriter, NO_TXN);
  }

  /**
   * Reports all visible writers to the callback.
   *
   * @param graph the acyclic graph of read dependencies and session order
   */
  void report(Rule rule, int[][] clients, Digraph graph) {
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
        Arrays.fill(places, NO_TXN);
        for (int[] client : clients) {
          IntStream.range(0, client.length).forEach(at -> places[client[at]] = at);
          causal(client, graph, order, latest, places);
          IntStream.of(client).forEach(txn -> places[txn] = NO_TXN);
        }
      }
      default -> throw new IllegalArgumentException(rule + " needs a version order");
    }
  }

  /**
   * Reports the transactions that this one read from directly and that also wrote another key that
   * it read.
   */
  private void direct(int txn, boolean isEarlierOnly) {
    int begin = txns.reads()[txn];
    int end = txns.reads()[txn + 1];
    Budget.spend(4L * (end - begin) * (end - begin));
    for (int read = begin; read < end; read++) {
      for (int seen = begin; seen < (isEarlierOnly ? read : end); seen++) {
        int version = txns.readVersions()[seen];
        if (seen != read && version != Transactions.INITIAL) {
          report(txn, read, writers[version]);
        }
      }
    }
  }

  private void report(int reader, int read, int other) {
    boolean isWritten = txns.versionOf(other, txns.readKeys()[read]) != Transactions.INITIAL;
    if (other != reader && isWritten) {
      sink.saw(reader, read, other);
    }
  }

  /** Reports the writers among a client's own earlier transactions. */
  private void own(int[] client) {
    for (int txn : client) {
      reportLast(txn);
      wrote(txn);
    }
    forget(client);
  }

  private void reportLast(int txn) {
    for (int read = txns.reads()[txn]; read < txns.reads()[txn + 1]; read++) {
      int other = lastWriter[txns.readKeys()[read]];
      if (other != NO_TXN && other != txn) {
        sink.saw(txn, read, other);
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
        lastWriter[txns.writeKeys()[version]] = NO_TXN;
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
   * Reports the causally visible writers among one client's transactions. Readers are processed in
   * order of how many of that client's transactions they see.
   *
   * @param order all transactions, each after those that it saw
   * @param latest scratch space with one entry per transaction
   * @param places each transaction's position in this client's session, if it belongs to it
   */
  private void causal(int[] client, Digraph graph, int[] order, int[] latest, int[] places) {
    Budget.spend(2L * order.length + graph.edges() / 2);
    Arrays.fill(latest, NO_TXN);
    for (int txn : order) {
      int reported = Math.max(latest[txn], places[txn]);
      if (reported > NO_TXN) {
        for (int edge = graph.first(txn); edge != Digraph.NONE; edge = graph.next(edge)) {
          // Edges inferred meanwhile are in the graph too, but do not imply visibility.
          if (graph.kind(edge) != Dependency.WW.ordinal()) {
            latest[graph.to(edge)] = Math.max(latest[graph.to(edge)], reported);
          }
        }
      }
    }
    reportInOrder(client, latest);
  }

  private void reportInOrder(int[] client, int[] latest) {
    int[] begin = new int[client.length + 1];
    IntStream.of(latest).filter(saw -> saw != NO_TXN).forEach(saw -> begin[saw + 1]++);
    for (int i = 0; i < client.length; i++) {
      begin[i + 1] += begin[i];
    }
    int[] sorted = new int[begin[client.length]];
    int[] next = begin.clone();
    for (int txn = 0; txn < latest.length; txn++) {
      if (latest[txn] != NO_TXN) {
        sorted[next[latest[txn]]++] = txn;
      }
    }
    for (int i = 0; i < client.length; i++) {
      wrote(client[i]);
      for (int at = begin[i]; at < begin[i + 1]; at++) {
        reportLast(sorted[at]);
      }
    }
    forget(client);
  }
}
