package dev.ordeal.checkers.transactions.internal.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Result;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that the histories of a {@link LevelledStore} pass the check of its own isolation rule and,
 * for many seeds, fail the checks of the stronger rules.
 */
class LevelledStoreTest {
  private static final int SEEDS = 20;
  private static final int TRANSACTIONS = 60;

  @ParameterizedTest
  @EnumSource(
      value = Rule.class,
      names = {"WRITES", "COMMITTED"},
      mode = EnumSource.Mode.EXCLUDE)
  void satisfies_its_level_and_violates_every_stronger_one(Rule kept) {
    List<Rule> stronger =
        Arrays.stream(Rule.values()).filter(rule -> !kept.includes(rule)).toList();
    Map<Rule, Integer> broken = new EnumMap<>(Rule.class);
    for (long seed = 1; seed <= SEEDS; seed++) {
      Transactions txns = LevelledStore.run(kept, seed, TRANSACTIONS);
      assertThat(result(txns, kept)).as("seed %d", seed).isEqualTo(Result.SAT);
      for (Rule rule : stronger) {
        broken.merge(rule, result(txns, rule) == Result.UNSAT ? 1 : 0, Integer::sum);
      }
    }
    assertThat(broken).hasSize(stronger.size());
    assertThat(broken.values()).as("%s", broken).allMatch(times -> times >= SEEDS / 5);
  }

  private static Result result(Transactions txns, Rule rule) {
    return Levels.decide(txns, rule, Order.NONE, Budget.UNLIMITED).result();
  }
}
