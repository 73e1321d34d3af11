package dev.ordeal.checkers.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.testing.PropertyTests;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the precedence graph confirms exactly the right verdicts on transactions. */
class TransactionConfirmationTest {
  private static final int SEEDS = PropertyTests.cases(100);

  @ParameterizedTest
  @CsvSource({"true, 6", "false, 6", "true, 30", "false, 30"})
  void every_verdict_is_confirmed(boolean lists, int size) {
    var unconfirmed = new TreeMap<Long, String>();
    for (long seed = 0; seed < SEEDS; seed++) {
      History history = RandomTransactions.of(seed, size, lists, seed % 4 > 0);
      Verdict verdict = IsolationChecker.judge(history, Isolation.STRICT_SERIALIZABLE);
      if (!"precedence-graph".equals(verdict.stats().get("confirmed-by"))
          && !verdict.reason().contains("nothing to check")) {
        unconfirmed.put(seed, verdict.validity() + " " + verdict.reason());
      }
    }
    assertThat(unconfirmed).as("verdicts by seed").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void no_part_of_a_correct_history_is_a_witness(boolean lists) {
    for (long seed = 0; seed < SEEDS; seed++) {
      History history = RandomTransactions.of(seed, 12, lists, false);
      var some =
          new SplittableRandom(seed)
              .ints(4, 0, history.size())
              .sorted()
              .distinct()
              .mapToObj(history::get)
              .toList();
      var wrong = List.of(new Anomaly("read-skew", "a wrong search reported it", some));
      assertThat(TransactionWitnesses.confirm(history, 12, wrong).isRejected())
          .as("seed %d", seed)
          .isTrue();
    }
  }

  @Test
  void a_wrong_serial_order_is_rejected() {
    var stale =
        History.parse(
            "p0 invoke txn [[w x 1]]\n"
                + "p0 ok txn [[w x 1]]\n"
                + "p1 invoke txn [[r x nil]]\n"
                + "p1 ok txn [[r x nil]]");
    for (int[] order : new int[][] {{0, 2}, {2, 0}, {0}}) {
      Verdict verdict = IsolationChecker.replayed(stale, order, Verdict.valid());
      assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
      assertThat(verdict.reason()).contains("fails verification");
    }
  }
}
