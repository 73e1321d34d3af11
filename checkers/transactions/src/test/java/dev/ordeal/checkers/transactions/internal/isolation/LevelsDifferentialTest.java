package dev.ordeal.checkers.transactions.internal.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Result;
import dev.ordeal.testing.PropertyTests;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link Levels} agrees with an enumeration of all commit orders on small random
 * histories.
 */
class LevelsDifferentialTest {
  private static final int SEEDS = PropertyTests.cases(200);
  private static final int TRANSACTIONS = 5;

  @Test
  void registers_satisfy_a_level_if_some_commit_order_explains_them() {
    compare(false);
  }

  @Test
  void lists_satisfy_a_level_if_some_commit_order_explains_them() {
    compare(true);
  }

  /**
   * Regression test for seed 415,551, where the chosen version order contradicted the list reads.
   */
  @Test
  void no_order_contradicts_what_readers_saw() {
    compare(415_551, true, new TreeMap<>());
  }

  private static void compare(boolean isOfLists) {
    Map<String, Integer> kept = new TreeMap<>();
    for (long seed = 0; seed < SEEDS; seed++) {
      compare(seed, isOfLists, kept);
    }
    // Each level must be satisfied by a minimum share of the histories.
    assertThat(kept.values()).allMatch(count -> count > SEEDS / 50 && count <= SEEDS);
  }

  private static void compare(long seed, boolean isOfLists, Map<String, Integer> kept) {
    Transactions txns = SmallHistories.of(seed, TRANSACTIONS, isOfLists);
    for (Rule rule : Rule.values()) {
      for (Order order :
          rule.isSimple() ? new Order[] {Order.NONE, Order.CLIENTS} : Order.values()) {
        compare(seed, txns, rule, order, kept);
      }
    }
  }

  private static void compare(
      long seed, Transactions txns, Rule rule, Order order, Map<String, Integer> kept) {
    Decision decision = Levels.decide(txns, rule, order, Effort.small(txns.count()));
    boolean isKept = CommitOrders.allow(txns, rule, order);
    assertThat(decision.result())
        .as("seed %d, %s, %s", seed, rule, order)
        .isEqualTo(isKept ? Result.SAT : Result.UNSAT);
    kept.merge(rule + " " + order, isKept ? 1 : 0, Integer::sum);
    for (int[] proof : decision.proofs()) {
      assertThat(CommitOrders.allow(txns.only(proof), rule, order))
          .as("proof of seed %d, %s, %s: %s", seed, rule, order, Arrays.toString(proof))
          .isFalse();
    }
  }
}
