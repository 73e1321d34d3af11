package dev.ordeal.bench;

import java.util.List;

/**
 * An anomaly to inject into an otherwise valid history, as a few transactions on keys that no other
 * transaction uses.
 */
enum Planted {
  NOTHING(),
  /** Two transactions that each read the other's write. */
  INFORMATION("[[w A 1] [r B 2]]", "[[w B 2] [r A 1]]"),
  /** Two transactions that read the same value and both overwrite it. */
  LOST_UPDATE("[[r A nil] [w A 1]]", "[[r A nil] [w A 2]]"),
  /** Two transactions that each miss the other's write. */
  WRITE_SKEW("[[r A nil] [w B 1]]", "[[r B nil] [w A 2]]"),
  /** A transaction that sees a write but misses an earlier write on which that one depends. */
  CAUSAL("[[w A 1]]", "[[r A 1] [w B 2]]", "[[r B 2] [r A nil]]"),
  /** A reader sees that two writers overwrote each other in different orders on two keys. */
  DIRTY_WRITE("[[w A 1] [w B 1]]", "[[w A 2] [w B 2]]", "[[r A 1] [r B 2]]");

  private final List<String> transactions;

  Planted(String... transactions) {
    this.transactions = List.of(transactions);
  }

  List<String> transactions() {
    return transactions;
  }

  /** Returns whether this applies to lists too. The anomalies are written for registers only. */
  boolean isOfLists() {
    return transactions.isEmpty();
  }
}
