package dev.ordeal.checkers.services;

import dev.ordeal.checkers.services.internal.ClientOperation;

/**
 * Computes the lowest value that a read of a counter may return: the sum of all additions
 * acknowledged before the read began, minus all subtractions that may have taken effect before the
 * read ended. With the signs of all updates reversed, the same computation gives the highest value.
 */
final class LeastCount {
  private final int sign;

  /** The acknowledged additions, by completion time and by invocation time. */
  private final Totals added = new Totals();

  private final Totals addedByBegin = new Totals();

  /** The possible subtractions by invocation time, and the acknowledged ones by completion time. */
  private final Totals taken = new Totals();

  private final Totals takenForCertain = new Totals();

  /** Creates a lower bound if {@code sign} is 1, or an upper bound if it is -1. */
  LeastCount(int sign) {
    this.sign = sign;
  }

  void add(ClientOperation update, long amount) {
    long change = sign * amount;
    if (change > 0 && update.isOk()) {
      added.add(update.end(), change);
      addedByBegin.add(update.begin(), change);
    } else if (change < 0 && !update.isFailed()) {
      taken.add(update.begin(), change);
      if (update.isOk()) {
        takenForCertain.add(update.end(), change);
      }
    }
  }

  /** Returns the bound for a read. */
  long of(ClientOperation read) {
    return sign * (added.before(read.begin()) + taken.until(read.end()));
  }

  /** Returns the count of a read without the subtractions that it definitely includes. */
  long gross(ClientOperation read) {
    return sign * Tally.count(read) - takenForCertain.before(read.begin());
  }

  /** Returns by how much {@link #gross} exceeds the acknowledged additions that it may include. */
  long surplus(ClientOperation read) {
    return gross(read) - addedByBegin.until(read.end());
  }

  boolean isMissedBy(ClientOperation read, long count) {
    return sign * count < sign * of(read);
  }

  /**
   * Returns whether the difference between two consecutive reads definitely violates the bound. An
   * addition that the first read may already include is not required to show in the difference.
   */
  boolean isMissedBetween(ClientOperation first, long from, ClientOperation second, long to) {
    long more =
        Math.max(0, added.before(second.begin()) - addedByBegin.until(first.end()))
            + taken.until(second.end())
            - takenForCertain.before(first.begin());
    return sign * (to - from) < more;
  }
}
