package dev.ordeal.checkers.transactions.internal.isolation;

import java.util.ArrayList;
import java.util.List;

/**
 * A test oracle that decides an isolation rule for a few transactions by trying every commit order.
 * It follows the axioms of Biswas and Enea (2019) and, for parallel snapshot isolation, those of
 * Cerone, Bernardi and Gotsman (2015). It deliberately uses neither version orders nor dependency
 * graphs, so that it is independent of the checker.
 */
final class CommitOrders {
  private final Transactions txns;
  private final Rule rule;
  private final Order known;
  private final int count;
  private final int[] writers;

  /**
   * Whether transaction i must be visible to transaction j in every commit order, because j read
   * from it or because of session or real-time order.
   */
  private final boolean[][] sees;

  /**
   * Whether transaction i must commit before transaction j, because list reads showed that order.
   */
  private final boolean[][] before;

  private CommitOrders(Transactions txns, Rule rule, Order known) {
    this.txns = txns;
    this.rule = rule;
    this.known = known;
    count = txns.count();
    writers = txns.writers();
    sees = new boolean[count][count];
    before = new boolean[count][count];
    if (rule != Rule.WRITES) {
      for (int txn = 0; txn < count; txn++) {
        for (int read = txns.reads()[txn]; read < txns.reads()[txn + 1]; read++) {
          if (txns.readVersions()[read] != Transactions.INITIAL) {
            sees[writers[txns.readVersions()[read]]][txn] = true;
          }
        }
      }
    }
    for (int one = 0; one < count; one++) {
      for (int other = 0; other < count; other++) {
        sees[one][other] |= one != other && isKnownBefore(one, other);
      }
    }
    addKnownVersions();
  }

  static boolean allow(Transactions txns, Rule rule, Order known) {
    return new CommitOrders(txns, rule, known).place(new ArrayList<>());
  }

  private boolean isKnownBefore(int one, int other) {
    boolean isSameClient = txns.sessions()[one] == txns.sessions()[other] && one < other;
    boolean isEnded = txns.end()[one] < txns.begin()[other];
    return known != Order.NONE && isSameClient || known == Order.TIME && isEnded;
  }

  private void addKnownVersions() {
    for (int key = 0; key < txns.keys(); key++) {
      int[] order = txns.known()[key];
      for (int i = 0; i < order.length; i++) {
        for (int version = 0; version < writers.length; version++) {
          int place = place(order, version);
          if (txns.writeKeys()[version] == key && place > i) {
            before[writers[order[i]]][writers[version]] = true;
          }
        }
      }
    }
  }

  private static int place(int[] order, int version) {
    for (int i = 0; i < order.length; i++) {
      if (order[i] == version) {
        return i;
      }
    }
    return Integer.MAX_VALUE;
  }

  private boolean place(List<Integer> order) {
    if (order.size() == count) {
      return isExplained(order);
    }
    for (int next = 0; next < count; next++) {
      int txn = next;
      boolean isTooLate =
          order.stream().anyMatch(earlier -> sees[txn][earlier] || before[txn][earlier]);
      if (!order.contains(txn) && !isTooLate) {
        order.add(txn);
        if (place(order)) {
          return true;
        }
        order.removeLast();
      }
    }
    return false;
  }

  /** Returns whether every read returned the last of the writes that must be visible to it. */
  private boolean isExplained(List<Integer> order) {
    if (rule == Rule.WRITES || rule == Rule.COMMITTED) {
      return true;
    }
    int[] place = new int[count];
    order.forEach(txn -> place[txn] = order.indexOf(txn));
    boolean[][] visible = visible(place);
    for (int reader = 0; reader < count; reader++) {
      for (int read = txns.reads()[reader]; read < txns.reads()[reader + 1]; read++) {
        int version = txns.readVersions()[read];
        int writer = version == Transactions.INITIAL ? -1 : writers[version];
        for (int other = 0; other < count; other++) {
          boolean isWritten = txns.versionOf(other, txns.readKeys()[read]) >= 0;
          boolean isSeen =
              rule == Rule.MONOTONIC ? sawBefore(reader, read, other) : visible[other][reader];
          if (isWritten && isSeen && other != reader && other != writer) {
            if (writer == -1 || place[other] > place[writer]) {
              return false;
            }
          }
        }
      }
    }
    return true;
  }

  private boolean sawBefore(int reader, int read, int other) {
    for (int earlier = txns.reads()[reader]; earlier < read; earlier++) {
      int version = txns.readVersions()[earlier];
      if (version != Transactions.INITIAL && writers[version] == other) {
        return true;
      }
    }
    return false;
  }

  /** Returns the visibility relation that the rule requires for the given commit order. */
  private boolean[][] visible(int[] place) {
    boolean[][] visible = new boolean[count][];
    for (int txn = 0; txn < count; txn++) {
      visible[txn] = sees[txn].clone();
    }
    for (int one = 0; one < count; one++) {
      for (int other = 0; other < count; other++) {
        boolean isEarlier = place[one] < place[other];
        boolean isConflict = (rule == Rule.PARALLEL || rule == Rule.SNAPSHOT) && clash(one, other);
        visible[one][other] |= isEarlier && (rule == Rule.SERIAL || isConflict);
      }
    }
    if (rule == Rule.CAUSAL || rule == Rule.PARALLEL) {
      close(visible);
    } else if (rule == Rule.PREFIX || rule == Rule.SNAPSHOT) {
      addPrefixes(visible, place);
    }
    return visible;
  }

  private boolean clash(int one, int other) {
    for (int version = txns.writes()[one]; version < txns.writes()[one + 1]; version++) {
      if (txns.versionOf(other, txns.writeKeys()[version]) >= 0) {
        return true;
      }
    }
    return false;
  }

  private void close(boolean[][] visible) {
    for (int middle = 0; middle < count; middle++) {
      for (int one = 0; one < count; one++) {
        for (int other = 0; other < count; other++) {
          visible[one][other] |= visible[one][middle] && visible[middle][other];
        }
      }
    }
  }

  /**
   * Makes visibility prefix-closed: a transaction that sees another also sees all earlier commits.
   */
  private void addPrefixes(boolean[][] visible, int[] place) {
    for (int reader = 0; reader < count; reader++) {
      int last = -1;
      for (int txn = 0; txn < count; txn++) {
        last = visible[txn][reader] ? Math.max(last, place[txn]) : last;
      }
      for (int txn = 0; txn < count; txn++) {
        visible[txn][reader] |= place[txn] <= last && txn != reader;
      }
    }
  }
}
