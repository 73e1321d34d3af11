package dev.ordeal.checkers.transactions.internal.bank;

import dev.ordeal.checkers.transactions.internal.bank.Ledger.Transfer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The possible final balances of a bank: the opening balances, changed by all acknowledged
 * transfers and by any subset of the indeterminate ones.
 */
public final class FinalBalances {
  private final Map<String, Long> acknowledged;
  private final IndeterminateTransfers indeterminate;
  private final Map<Map<String, Long>, Optional<Boolean>> known = new ConcurrentHashMap<>();

  FinalBalances(Map<String, Long> opening, List<Transfer> committed, List<Transfer> unknown) {
    acknowledged = new HashMap<>(opening);
    committed.forEach(one -> IndeterminateTransfers.subtract(acknowledged, one, -one.amount()));
    indeterminate = new IndeterminateTransfers(unknown);
  }

  /**
   * Returns the possible balances after all transfers; empty if the opening balances are unknown.
   */
  public static Optional<FinalBalances> of(Ledger ledger) {
    List<Transfer> all = ledger.transfers();
    return ledger
        .repeatedOpening()
        .map(opening ->
            new FinalBalances(
                opening,
                all.stream().filter(Transfer::isOk).toList(),
                all.stream().filter(Transfer::isOpen).toList()));
  }

  /** Returns whether the result of a read of all accounts is proven possible. */
  public boolean include(@Nullable Object result) {
    return Ledger.balances(result).flatMap(this::explain).orElse(false);
  }

  /** Returns whether these balances are possible; empty if the search gave up. */
  Optional<Boolean> explain(Map<String, Long> balances) {
    var changes = new HashMap<>(balances);
    acknowledged.forEach((account, balance) -> changes.merge(account, -balance, Long::sum));
    return known.computeIfAbsent(changes, indeterminate::explain);
  }

  IndeterminateTransfers indeterminate() {
    return indeterminate;
  }
}
