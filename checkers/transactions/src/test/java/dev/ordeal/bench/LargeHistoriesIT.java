package dev.ordeal.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.history.History;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fixed limits of a check without a deadline suffice for a large valid history. */
@Tag("benchmark")
class LargeHistoriesIT {
  @Test
  void causality_among_twenty_clients_is_decided() {
    History history = TransactionLoad.of(1, 700_000, false, Planted.NOTHING);
    Verdict verdict = IsolationCheckers.any(Isolation.CAUSAL).check(history);
    assertThat(verdict.validity()).as(verdict.reason()).isEqualTo(Verdict.Validity.VALID);
  }
}
