package dev.ordeal.checkers.transactions.internal.bank;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.models.Bank;
import dev.ordeal.checkers.models.internal.ModelCauses;
import dev.ordeal.history.History;
import java.util.Optional;

/**
 * Explains a bank history whose account balances are impossible, by identifying the transfer that
 * caused them. It works regardless of which algorithm detected the violation.
 */
public final class BankCauses implements ModelCauses {
  @Override
  public boolean explains(Model<?> model) {
    return model instanceof Bank;
  }

  /** Returns the first bank invariant that a history violates, with a witness. */
  @Override
  public Optional<Anomaly> in(History history) {
    var ledger = new Ledger(history);
    return ledger
        .total()
        .flatMap(total -> new BankLaws(history, ledger, total).broken().stream().findFirst());
  }
}
