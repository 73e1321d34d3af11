package dev.ordeal.checkers.sessions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the minimal combinations of session guarantees that a history violates. Combinations are
 * represented as bit sets. If a combination is violated, so is every superset of it. The search
 * tests each guarantee alone, and then all remaining guarantees together. This needs the fewest
 * tests in the common case that a single guarantee is violated.
 */
final class Conflicts {
  private final int all;
  private final IntPredicate isBroken;
  private final List<Integer> found = new ArrayList<>();

  Conflicts(int all, IntPredicate isBroken) {
    this.all = all;
    this.isBroken = isBroken;
  }

  /** Returns each violated subset whose proper subsets all hold, smallest first. */
  List<Integer> smallest() {
    int rest = all;
    for (int bit = 1; bit <= all; bit <<= 1) {
      if ((all & bit) != 0 && isBroken.test(bit)) {
        found.add(bit);
        rest &= ~bit;
      }
    }
    if (Integer.bitCount(rest) > 1 && isBroken.test(rest)) {
      int others = rest;
      IntStream.range(1, others + 1)
          .filter(set -> (set & ~others) == 0 && Integer.bitCount(set) > 1)
          .boxed()
          .sorted(Comparator.comparingInt(Integer::bitCount))
          .filter(set -> found.stream().noneMatch(less -> (less & set) == less))
          .forEachOrdered(this::test);
    }
    return List.copyOf(found);
  }

  private void test(int set) {
    if (isBroken.test(set)) {
      found.add(set);
    }
  }
}
