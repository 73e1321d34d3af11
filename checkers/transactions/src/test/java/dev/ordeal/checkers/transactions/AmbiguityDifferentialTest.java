package dev.ordeal.checkers.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.BruteForce;
import dev.ordeal.checkers.models.TransactionStore;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests repeated values, initial values and mixed histories against independent results. */
@Tag("ci")
class AmbiguityDifferentialTest {
  private static final int SEEDS = PropertyTests.cases(200);
  private static final int TRANSACTIONS = 6;
  private static final Checker STRICT = IsolationCheckers.any(Isolation.STRICT_SERIALIZABLE);

  @Test
  void repeated_values_never_contradict_brute_force() {
    var results = new EnumMap<Validity, Integer>(Validity.class);
    for (long seed = 0; seed < SEEDS; seed++) {
      for (boolean isOfLists : List.of(false, true)) {
        History history = repeating(seed, isOfLists);
        Checker named = isOfLists ? TransactionCheckers.appends() : TransactionCheckers.registers();
        compare(STRICT.check(history), history, seed, results);
        compare(named.check(history).parts().get("strictly-serializable"), history, seed, results);
      }
    }
    assertThat(results.get(Validity.VALID)).isGreaterThan(2 * SEEDS);
    assertThat(results.get(Validity.INVALID)).isGreaterThan(SEEDS / 5);
  }

  @Test
  void merging_values_makes_no_level_invalid() {
    for (long seed = 0; seed < SEEDS / 4; seed++) {
      for (boolean isOfLists : List.of(false, true)) {
        Isolation level = Isolation.values()[(int) (seed % Isolation.values().length)];
        Checker checker = IsolationCheckers.any(level);
        if (checker.check(unique(seed, isOfLists)).validity() == Validity.VALID) {
          assertThat(checker.check(repeating(seed, isOfLists)).validity())
              .as("seed %d, lists %s", seed, isOfLists)
              .isNotEqualTo(Validity.INVALID);
        }
      }
    }
  }

  @Test
  void an_initial_value_is_like_a_first_transaction_that_writes_it() {
    var results = new EnumMap<Validity, Integer>(Validity.class);
    Checker named = IsolationCheckers.withInitial(TransactionCheckers.registers(), 0);
    for (long seed = 0; seed < SEEDS; seed++) {
      // Some transactions write the initial value, and some write nil.
      History history =
          withValues(unique(seed, false), v -> v == null || v == 2 ? Long.valueOf(0) : not(3, v));
      var ops = new ArrayList<Op>();
      Op first = Op.invoke("txn", List.of(List.of("w", 0, 0), List.of("w", 1, 0))).withProcess(99);
      ops.add(first.withTime(0));
      ops.add(first.ok(first.value()).withTime(0));
      history.forEach(op -> ops.add(op.withIndex(Op.UNPLACED).withTime(op.time() + 1)));
      Verdict verdict = IsolationCheckers.withInitial(STRICT, 0).check(history);
      compare(verdict, History.of(ops), seed, results);
      compare(
          named.check(history).parts().get("strictly-serializable"),
          History.of(ops),
          seed,
          results);
      verdict.anomalies().stream()
          .flatMap(anomaly -> anomaly.witness().stream())
          .forEach(op -> assertThat(op).isEqualTo(history.get(op.index())));
    }
    assertThat(results.get(Validity.VALID)).isGreaterThan(SEEDS);
    assertThat(results.get(Validity.INVALID)).isGreaterThan(SEEDS / 10);
  }

  @Test
  void mixed_registers_and_lists_agree_with_brute_force() {
    var results = new EnumMap<Validity, Integer>(Validity.class);
    for (long seed = 0; seed < SEEDS; seed++) {
      History history = withSteps(unique(seed, true), AmbiguityDifferentialTest::keyZeroAsRegister);
      compare(STRICT.check(history), history, seed, results);
    }
    assertThat(results.get(Validity.VALID)).isGreaterThan(SEEDS / 2);
    assertThat(results.get(Validity.INVALID)).isGreaterThan(SEEDS / 20);
    assertThat(results.getOrDefault(Validity.UNKNOWN, 0)).isLessThan(SEEDS / 20);
  }

  private static List<?> keyZeroAsRegister(List<?> step) {
    if (!step.get(1).equals(0L)) {
      return step;
    }
    Object value = step.get(2) instanceof List<?> list ? list.get(list.size() - 1) : step.get(2);
    return Arrays.asList(step.get(0).equals("r") ? "r" : "w", 0L, value);
  }

  private static void compare(
      Verdict verdict, History history, long seed, Map<Validity, Integer> results) {
    results.merge(verdict.validity(), 1, Integer::sum);
    if (verdict.validity() != Validity.UNKNOWN) {
      assertThat(verdict.validity() == Validity.VALID)
          .as("seed %d: %s\n%s", seed, verdict.anomalies(), history)
          .isEqualTo(BruteForce.isLinearizable(history, new TransactionStore()));
    }
  }

  private static History unique(long seed, boolean isOfLists) {
    return RandomTransactions.of(seed, TRANSACTIONS, isOfLists, seed % 3 != 0);
  }

  /** Maps the written values to a few, one of which is nil for registers. */
  private static History repeating(long seed, boolean isOfLists) {
    return withValues(
        unique(seed, isOfLists), v -> v == null ? null : not(isOfLists ? -1 : 0, v % 3));
  }

  private static @Nullable Long not(long asNil, long value) {
    return value == asNil ? null : value;
  }

  private static History withValues(History history, Function<Long, Long> change) {
    return withSteps(
        history,
        step ->
            Arrays.asList(
                step.get(0),
                step.get(1),
                step.get(2) instanceof List<?> list
                    ? list.stream().map(element -> change.apply((Long) element)).toList()
                    : change.apply((Long) step.get(2))));
  }

  private static History withSteps(History history, UnaryOperator<List<?>> change) {
    return History.of(
        history.stream()
            .map(op ->
                op.withValue(
                    ((List<?>) op.value())
                        .stream().map(step -> change.apply((List<?>) step)).toList()))
            .toList());
  }
}
