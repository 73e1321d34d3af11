package dev.ordeal.checkers.sessions;

import dev.ordeal.checkers.internal.Digraph;
import java.util.Arrays;

/**
 * The register reads and writes that the sequential consistency checker must put into one order,
 * indexed by session and by the version that they read or wrote.
 *
 * <p>These are all observed operations except the indeterminate writes that were never read. Such a
 * write can safely be left out, because removing it from a valid order invalidates no read.
 */
final class Program {
  static final int SESSION = 0;
  static final int READS_FROM = 1;
  static final int WRITE_ORDER = 2;
  static final int BEFORE_OVERWRITE = 3;
  static final int ALL_KINDS = 15;

  final RegisterObservations observed;

  /** For each operation, whether an order must contain it. */
  final boolean[] isPlaced;

  /** Per operation its place in its session, from 1. */
  final int[] place;

  /**
   * For each session, the index of its first operation in {@link #bySession}, followed by an end
   * sentinel.
   */
  final int[] sessionBase;

  final int[] bySession;

  /**
   * For each version, the index of its first read in {@link #reads}, followed by an end sentinel.
   */
  final int[] readBase;

  final int[] reads;

  /** The number of operations that an order must contain. */
  final int size;

  Program(RegisterObservations observed) {
    this.observed = observed;
    int operations = observed.operations();
    readBase = new int[observed.versions() + 1];
    for (int at = 0; at < operations; at++) {
      readBase[observed.version()[at] + 1] += observed.isWrite()[at] ? 0 : 1;
    }
    int[] nextRead = startsFrom(readBase);
    reads = new int[nextRead[nextRead.length - 1]];
    isPlaced = new boolean[operations];
    sessionBase = new int[observed.sessions() + 1];
    int placed = 0;
    for (int at = 0; at < operations; at++) {
      int version = observed.version()[at];
      isPlaced[at] = observed.isSeen()[at] || readBase[version] < readBase[version + 1];
      if (!observed.isWrite()[at]) {
        reads[nextRead[version]++] = at;
      }
      if (isPlaced[at]) {
        sessionBase[observed.session()[at] + 1]++;
        placed++;
      }
    }
    size = placed;
    int[] next = startsFrom(sessionBase);
    bySession = new int[placed];
    place = new int[operations];
    for (int at = 0; at < operations; at++) {
      if (isPlaced[at]) {
        int session = observed.session()[at];
        place[at] = next[session] - sessionBase[session] + 1;
        bySession[next[session]++] = at;
      }
    }
  }

  /**
   * Converts counts to start offsets by an in-place prefix sum, and returns a copy to use as
   * cursors.
   */
  static int[] startsFrom(int[] counts) {
    for (int i = 1; i < counts.length; i++) {
      counts[i] += counts[i - 1];
    }
    return counts.clone();
  }

  int readers(int version) {
    return readBase[version + 1] - readBase[version];
  }

  /** Returns the graph of session order and reads-from edges. */
  Digraph graph() {
    var graph = new Digraph(isPlaced.length, 3 * size);
    for (int session = 0; session < observed.sessions(); session++) {
      for (int i = sessionBase[session] + 1; i < sessionBase[session + 1]; i++) {
        graph.add(bySession[i - 1], bySession[i], SESSION);
      }
    }
    for (int read : reads) {
      int version = observed.version()[read];
      if (!observed.isInitial(version)) {
        graph.add(observed.writer()[version], read, READS_FROM);
      }
    }
    return graph;
  }

  /**
   * Returns the operations in topological order. The result is shorter than {@link #size} if the
   * graph has cycles.
   */
  int[] sorted(Digraph graph) {
    int[] incoming = new int[isPlaced.length];
    for (int edge = 0; edge < graph.edges(); edge++) {
      incoming[graph.to(edge)]++;
    }
    int[] order = new int[size];
    int end = 0;
    for (int at = 0; at < isPlaced.length; at++) {
      if (isPlaced[at] && incoming[at] == 0) {
        order[end++] = at;
      }
    }
    for (int begin = 0; begin < end; begin++) {
      for (int edge = graph.first(order[begin]); edge >= 0; edge = graph.next(edge)) {
        if (--incoming[graph.to(edge)] == 0) {
          order[end++] = graph.to(edge);
        }
      }
    }
    return Arrays.copyOf(order, end);
  }
}
