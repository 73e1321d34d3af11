package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.internal.budget.Budget;

/**
 * The amounts of work, in the units of {@link Budget}, that deciding one isolation level may take.
 * They count work rather than time, so that results are deterministic.
 */
final class Effort {
  /** About the work per transaction of building a dependency graph and searching it once. */
  private static final long PASS = 80;

  private Effort() {}

  /** Returns the work for the few passes that decide most valid histories. */
  static long quick(int transactions) {
    return 100_000 + 10 * PASS * transactions;
  }

  /**
   * Returns the work for one of many checks, which may remain undecided. It always suffices for a
   * dozen transactions.
   */
  static long small(int transactions) {
    return 4_000_000 + 25 * PASS * transactions;
  }

  /** Returns the work for all the levels that were not requested, together. */
  static long otherLevels(int transactions) {
    return 5 * small(transactions);
  }

  /** Returns the work for the first attempt at the requested level. */
  static long first(int transactions) {
    return 5 * small(transactions);
  }

  /** Returns the work for the last attempt at the requested level. A deadline replaces it. */
  static long last(int transactions) {
    return Deadline.current() == Deadline.NONE
        ? 2_000_000_000 + 1_000 * PASS * transactions
        : Budget.UNLIMITED;
  }
}
