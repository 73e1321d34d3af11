package dev.ordeal.systems.cut;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.MalformedBodyException;
import dev.ordeal.systems.transaction.TxnOp;
import dev.ordeal.systems.transaction.Values;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Translates the operations of a client's transaction into the event that a branch of the example
 * bank applies: either a transfer or the opening of accounts.
 */
final class Orders {
  private Orders() {}

  /**
   * Returns the event for a transaction: {@code transfer {from, to, amount}} or {@code open
   * {values}}.
   *
   * @throws MalformedBodyException if the transaction is neither
   */
  static Map<String, @Nullable Object> of(List<TxnOp> ops) {
    if (ops.size() == 2 && ops.stream().allMatch(op -> op.f().equals("add"))) {
      long first = amount(ops.get(0));
      if (first + amount(ops.get(1)) == 0) {
        return first <= 0 ? transfer(ops.get(0), ops.get(1)) : transfer(ops.get(1), ops.get(0));
      }
    } else if (ops.stream().allMatch(op -> op.f().equals("w") && amount(op) >= 0)) {
      var balances = new Values();
      ops.forEach(op -> balances.put(op.key(), op.value()));
      return Bodies.with(balances.record(), "type", "open");
    }
    throw new MalformedBodyException(
        "a bank transaction must open accounts (w), read them (r), or transfer money (two adds that"
            + " sum to 0)");
  }

  private static Map<String, @Nullable Object> transfer(TxnOp from, TxnOp to) {
    return Bodies.of("type", "transfer", "from", from.key(), "to", to.key(), "amount", amount(to));
  }

  private static long amount(TxnOp op) {
    return op.value() instanceof Long amount ? amount : -1;
  }
}
