package dev.ordeal.checkers.transactions.internal.bank;

import dev.ordeal.checkers.internal.budget.Budget;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Solves a variant of subset sum, by which the bank checker infers which transfers a read includes.
 * Each item has several options, and each option has an amount and a cost. The solver picks one
 * option per item so that the amounts add up to a given sum. It finds the cheapest such selection,
 * and determines whether that selection is unique.
 *
 * <p>It uses meet in the middle (Horowitz and Sahni, 1974): the sums of one half of the items are
 * stored, and the remainder for each sum of the other half is looked up among them.
 */
final class CheapestChoice {
  /** The maximum number of choices in one half. */
  private static final long MOST = 1 << 18;

  private static final long BYTES_PER_SUM = 100;

  /** The memory of the largest feasible instance. */
  static final long MOST_BYTES = MOST * BYTES_PER_SUM;

  /**
   * One option for an item.
   *
   * @param sum its contribution to the sum
   * @param cost its cost; less likely options cost more
   */
  record Option(long sum, int cost) {}

  /**
   * The cheapest choice.
   *
   * @param cost the total cost of its options
   * @param isOnly whether every other choice costs more
   * @param options the index of the chosen option for each item
   */
  record Choice(int cost, boolean isOnly, int[] options) {}

  private record Half(int cost, long count, long code) {}

  private final List<List<Option>> items;
  private final int middle;
  private final Map<Long, Half> first = new HashMap<>();

  /** A hash filter over the sums in {@link #first}, because most lookups miss. */
  private final BitSet places = new BitSet();

  private final int bits;

  private int bestCost;
  private long bestCount;
  private long bestFirst;
  private long bestSecond;

  private CheapestChoice(List<List<Option>> items) {
    this.items = items;
    this.middle = items.size() / 2;
    this.bits = 4 + Long.numberOfTrailingZeros(Long.highestOneBit(size(items.subList(0, middle))));
    Budget.hold(BYTES_PER_SUM * size(items.subList(0, middle)));
    enumerate(0, middle, 0, 0, 0, 1, this::keep);
  }

  /** Returns whether the items have few enough combinations to search. */
  static boolean isFeasible(List<List<Option>> items) {
    int middle = items.size() / 2;
    return size(items.subList(0, middle)) <= MOST
        && size(items.subList(middle, items.size())) <= MOST;
  }

  private static long size(List<List<Option>> items) {
    long size = 1;
    for (List<Option> options : items) {
      size = Math.min(MOST + 1, size * options.size());
    }
    return size;
  }

  /** Indexes the items for queries with {@link #reaching}. */
  static CheapestChoice of(List<List<Option>> items) {
    return new CheapestChoice(items);
  }

  /** Receives the sum, the cost and the encoding of each choice for one half. */
  private interface Taker {
    void take(long sum, int cost, long code);
  }

  private void enumerate(int from, int to, long sum, int cost, long code, long unit, Taker taker) {
    if (from == to) {
      taker.take(sum, cost, code);
      return;
    }
    List<Option> options = items.get(from);
    for (int i = 0; i < options.size(); i++) {
      Option option = options.get(i);
      enumerate(
          from + 1,
          to,
          sum + option.sum(),
          cost + option.cost(),
          code + i * unit,
          unit * options.size(),
          taker);
    }
  }

  /** Spreads sums evenly by the golden ratio (Knuth, volume 3, section 6.4). */
  private int place(long sum) {
    return (int) ((sum * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - bits));
  }

  private void keep(long sum, int cost, long code) {
    places.set(place(sum));
    first.merge(
        sum,
        new Half(cost, 1, code),
        (a, b) ->
            a.cost == b.cost
                ? new Half(a.cost, a.count + b.count, a.code)
                : a.cost < b.cost ? a : b);
  }

  /**
   * Returns the cheapest choice with this sum. Its cost is {@link Integer#MAX_VALUE} if none
   * exists.
   */
  Choice reaching(long target) {
    bestCost = Integer.MAX_VALUE;
    bestCount = 0;
    enumerate(middle, items.size(), 0, 0, 0, 1, (sum, cost, code) -> meet(target, sum, cost, code));
    return new Choice(bestCost, bestCount == 1, options());
  }

  private void meet(long target, long sum, int cost, long code) {
    if (!places.get(place(target - sum))) {
      return;
    }
    Half half = first.get(target - sum);
    if (half == null || half.cost + cost > bestCost) {
      return;
    }
    boolean isCheaper = half.cost + cost < bestCost;
    bestCount = half.count + (isCheaper ? 0 : bestCount);
    if (isCheaper) {
      bestCost = half.cost + cost;
      bestFirst = half.code;
      bestSecond = code;
    }
  }

  private int[] options() {
    int[] options = new int[items.size()];
    long code = bestFirst;
    for (int i = 0; i < options.length; i++) {
      code = i == middle ? bestSecond : code;
      int size = items.get(i).size();
      options[i] = (int) (code % size);
      code /= size;
    }
    return options;
  }
}
