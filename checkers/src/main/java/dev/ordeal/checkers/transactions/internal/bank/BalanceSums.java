package dev.ordeal.checkers.transactions.internal.bank;

import dev.ordeal.checkers.internal.Weights;
import dev.ordeal.checkers.transactions.internal.bank.Ledger.Transfer;
import java.util.Map;

/**
 * Hashes the balances of all accounts, and the effect of a transfer, to a weighted sum; see {@link
 * Weights}. Equal sums alone never cause a violation to be reported.
 */
final class BalanceSums {

  private BalanceSums() {}

  static long of(Map<String, Long> balances) {
    long sum = 0;
    for (var balance : balances.entrySet()) {
      sum += balance.getValue() * Weights.of(balance.getKey());
    }
    return sum;
  }

  static long of(Transfer transfer) {
    return debit(transfer) + credit(transfer);
  }

  /** Returns the effect of the debit half of a transfer. */
  static long debit(Transfer transfer) {
    return -transfer.amount() * Weights.of(transfer.from());
  }

  /** Returns the effect of the credit half of a transfer. */
  static long credit(Transfer transfer) {
    return transfer.amount() * Weights.of(transfer.to());
  }
}
