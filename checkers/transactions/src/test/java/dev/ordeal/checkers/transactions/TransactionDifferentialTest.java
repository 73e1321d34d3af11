package dev.ordeal.checkers.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.BruteForce;
import dev.ordeal.checkers.models.Bank;
import dev.ordeal.checkers.models.TransactionStore;
import dev.ordeal.history.History;
import dev.ordeal.testing.PropertyTests;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests that the transaction checkers agree with brute force on small random histories of
 * registers, lists and banks.
 */
class TransactionDifferentialTest {
  private static final int SEEDS = PropertyTests.cases(500);
  private static final int TRANSACTIONS = 6;

  private interface Source {
    History of(long seed, boolean buggy);
  }

  @Test
  void registers_agree_with_brute_force() {
    differ(
        (seed, buggy) -> RandomTransactions.of(seed, TRANSACTIONS, false, buggy),
        TransactionCheckers.registers(),
        new TransactionStore());
  }

  @Test
  void lists_agree_with_brute_force() {
    differ(
        (seed, buggy) -> RandomTransactions.of(seed, TRANSACTIONS, true, buggy),
        TransactionCheckers.appends(),
        new TransactionStore());
  }

  @Test
  void banks_agree_with_brute_force() {
    differ(
        (seed, buggy) -> RandomBank.of(seed, TRANSACTIONS, buggy),
        TransactionCheckers.bank(),
        new Bank());
  }

  private static <S> void differ(Source source, Checker checker, Model<S> model) {
    var names = new TreeMap<String, Integer>();
    int valid = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      boolean buggy = seed % 3 != 0;
      var history = source.of(seed, buggy);
      boolean isValid = BruteForce.isLinearizable(history, model);
      Verdict verdict =
          Objects.requireNonNull(checker.check(history).parts().get("strictly-serializable"));
      if (verdict.validity() == Validity.UNKNOWN) {
        assertThat(verdict.reason()).as("seed %d", seed).startsWith("no operation succeeded");
        continue;
      }
      assertThat(verdict.validity() == Validity.VALID)
          .as("seed %d: %s\n%s", seed, verdict.anomalies(), history)
          .isEqualTo(isValid);
      assertThat(buggy || isValid).as("seed %d", seed).isTrue();
      valid += isValid ? 1 : 0;
      verdict.anomalies().stream()
          .map(Anomaly::name)
          .forEach(name -> names.merge(name, 1, Integer::sum));
    }
    assertThat(valid).isBetween(SEEDS / 3, SEEDS - SEEDS / 20);
    assertThat(names).hasSizeGreaterThan(4);
  }
}
