package dev.ordeal.checkers.transactions.internal.isolation;

/**
 * The work budget of one isolation check. It counts work rather than time, so that results are
 * deterministic.
 */
final class Effort {
  private static final long MOST_CONFLICTS = 200_000;
  private static final long FEW_CONFLICTS = 2_000;
  private static final long FEW_LOOKS = 20;

  private final long conflicts;
  private long left;

  private Effort(long transactions, long conflicts) {
    left = transactions;
    this.conflicts = conflicts;
  }

  /** Creates a budget that allows the given total number of transaction visits. */
  Effort(long transactions) {
    this(transactions, MOST_CONFLICTS);
  }

  /**
   * Returns a small budget for one of many checks of the given number of transactions, which may
   * remain undecided. It always suffices for a dozen transactions.
   */
  static Effort small(int transactions) {
    return new Effort(FEW_LOOKS * (transactions + 100L), FEW_CONFLICTS);
  }

  /**
   * Charges one pass over the given number of transactions, and returns whether the budget allows
   * it.
   */
  boolean spend(int transactions) {
    left -= Math.max(1, transactions);
    return left >= 0;
  }

  /** Returns the number of conflicts after which the SAT solver gives up. */
  long conflicts() {
    return conflicts;
  }
}
