package dev.ordeal.checkers.transactions;

import static dev.ordeal.checkers.transactions.TransactionCheckersTest.names;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.finalstate.OtherNames;
import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.checkers.transactions.internal.isolation.IsolationJudge;
import dev.ordeal.checkers.transactions.internal.lists.AppendLaws;
import dev.ordeal.checkers.transactions.internal.lists.ListTransactions;
import dev.ordeal.checkers.transactions.internal.registers.RegisterLaws;
import dev.ordeal.checkers.transactions.internal.registers.RegisterTransactions;
import dev.ordeal.history.History;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the transaction checker and its names with an independent check of simple invariants.
 */
@Tag("ci")
class LawsDifferentialTest {
  private static final int SEEDS = PropertyTests.cases(200);
  private static final Isolation STRICT = Isolation.STRICT_SERIALIZABLE;

  /** The laws infer these from a list's last or longer read, even if the reads disagree. */
  private static final Set<String> NEED_ONE_ORDER =
      Set.of("lost-append", "dirty-read", "stale-read");

  @ParameterizedTest
  @CsvSource({"true, 5", "false, 5", "true, 20", "false, 20"})
  void every_entry_point_gives_the_same_names_and_accepts_those_of_the_laws(
      boolean lists, int size) {
    var unmatched = new TreeMap<String, List<Long>>();
    int broken = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      History history = RandomTransactions.of(seed, size, lists, true);
      Verdict verdict =
          (lists ? TransactionCheckers.appends() : TransactionCheckers.registers()).check(history);
      assertThat(names(verdict))
          .as("seed %d", seed)
          .isEqualTo(names(IsolationCheckers.any(STRICT).check(history)));
      var expected =
          new ArrayList<>(
              lists
                  ? AppendLaws.broken(history, new ListTransactions(Txn.of(history)))
                  : RegisterLaws.broken(history, new RegisterTransactions(Txn.of(history))));
      broken += expected.isEmpty() ? 0 : 1;
      expected.addAll(new IsolationJudge(history).anomalies(STRICT.rule(), STRICT.order()));
      if (names(verdict).contains("incompatible-order")) {
        expected.removeIf(anomaly -> NEED_ONE_ORDER.contains(anomaly.name()));
      }
      for (Anomaly anomaly : expected) {
        if (!names(verdict).contains(anomaly.name())
            && !OtherNames.include(verdict, anomaly.name())) {
          unmatched.computeIfAbsent(anomaly.name(), any -> new ArrayList<>()).add(seed);
        }
      }
    }

    assertThat(unmatched).as("seeds by name, of %d", broken).isEmpty();
    assertThat(broken).isGreaterThan(SEEDS / 10);
  }
}
