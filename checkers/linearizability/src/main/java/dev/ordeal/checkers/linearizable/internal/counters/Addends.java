package dev.ordeal.checkers.linearizable.internal.counters;

import dev.ordeal.checkers.internal.FlowSubsets;
import dev.ordeal.checkers.internal.FlowSubsets.Move;
import dev.ordeal.checkers.internal.Subsets;
import dev.ordeal.checkers.internal.budget.Budget;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The sets of indeterminate updates among which the explanation of a read is sought, the most
 * likely first. Such an update usually takes effect soon or never, so each set holds the latest
 * ones.
 */
enum Addends {
  NONE(-1, 0),
  LATEST_4(0, 4),
  LATEST_16(4, 16),
  /** Updates of any age that bring both of their accounts closer to the result. */
  FITTING(16, 24),
  LATEST_32(16, 32),
  LATEST_64(32, 64),
  LATEST_256(64, 256),
  ALL(256, Integer.MAX_VALUE);

  /** The sets that are small enough for an explanation to be rarely a coincidence. */
  static final List<Addends> LIKELY = List.of(NONE, LATEST_4, LATEST_16, FITTING);

  /** With no more indeterminate updates than this, an earlier set has held them all. */
  private final int covered;

  private final int most;

  Addends(int covered, int most) {
    this.covered = covered;
    this.most = most;
  }

  /**
   * Returns whether this set differs from the earlier ones, given so many indeterminate updates.
   */
  boolean isNew(int spare) {
    return spare > covered;
  }

  /** Returns whether this set holds all of so many indeterminate updates. */
  boolean holdsAll(int spare) {
    return this != FITTING && spare <= most;
  }

  /**
   * Returns updates that lead from the sums to the result of a read, or empty if none were found.
   *
   * @param open the completed updates to choose from, the preferred ones first
   * @param spare the indeterminate updates to choose from, the latest last
   */
  Optional<List<Integer>> find(
      Amounts amounts,
      int read,
      Map<String, Long> sums,
      List<Integer> open,
      List<Integer> spare,
      long work) {
    Map<String, Long> changes = amounts.changes(read, sums);
    var updates = new ArrayList<>(open);
    for (int i = spare.size() - 1; i >= 0 && updates.size() - open.size() < most; i--) {
      if (this != FITTING || fits(amounts.move(spare.get(i)), changes)) {
        updates.add(spare.get(i));
      }
    }
    var result = FlowSubsets.find(updates.stream().map(amounts::move).toList(), changes, work);
    Optional<BitSet> subset =
        result.isDecided()
            ? result.subset()
            : sparse(
                amounts.missing(read, sums),
                updates.stream()
                    .limit(Subsets.MOST)
                    .mapToLong(one -> amounts.sum(one, read))
                    .toArray());
    return subset.map(chosen -> chosen.stream().mapToObj(updates::get).toList());
  }

  /** Looks for a small subset, which is quick however large the amounts are. */
  private static Optional<BitSet> sparse(long sum, long[] numbers) {
    Budget.spend((long) numbers.length * numbers.length * numbers.length);
    long set = Subsets.reaching(sum, numbers);
    return set == Subsets.NONE ? Optional.empty() : Optional.of(BitSet.valueOf(new long[] {set}));
  }

  private static boolean fits(Move move, Map<String, Long> changes) {
    long amount = move.amount();
    return amount != 0
        && changes.getOrDefault(move.to(), amount) / amount > 0
        && changes.getOrDefault(move.from(), -amount) / amount < 0;
  }
}
