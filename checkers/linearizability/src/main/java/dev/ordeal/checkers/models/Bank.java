package dev.ordeal.checkers.models;

import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.Structure;
import dev.ordeal.checkers.vocabulary.Shapes;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.Word;
import dev.ordeal.history.History;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A model of bank accounts. {@code open {account balance ...}} sets balances. {@code transfer
 * {from, to, amount}} moves money and must not make a balance negative. {@code read [account ...]}
 * returns the balances of the listed accounts as a map. An account that was never opened has a
 * balance of 0.
 *
 * <p>A read with an empty list reads all accounts, and may omit those whose balance is 0. A history
 * without an {@code open} is inconclusive; the checker {@code bank-totals} accepts it.
 */
public final class Bank extends StandardModel<Map<String, Long>> {
  private static final Vocabulary WORDS =
      Vocabulary.of(
          "bank",
          new Word("open", BankShapes.BALANCES, Shapes.DONE),
          new Word("transfer", BankShapes.TRANSFER, Shapes.DONE),
          new Word("read", BankShapes.ACCOUNTS, BankShapes.BALANCES));

  /** Creates a model of a bank that initially has no accounts. */
  public Bank() {
    super(WORDS, new Structure.Accounts());
  }

  @Override
  public Map<String, Long> initial() {
    return Map.of();
  }

  @Override
  public Role role(Call call) {
    if (call.f().equals("open") && call.input() instanceof Map<?, ?> opened) {
      return new Role.Open(balances(opened));
    }
    if (call.f().equals("read") && call.output() instanceof Map<?, ?> result) {
      return new Role.Balances(balances(result));
    }
    return call.f().equals("transfer")
            && call.input() instanceof Map<?, ?> input
            && input.get("from") instanceof String from
            && input.get("to") instanceof String to
            && input.get("amount") instanceof Long amount
        ? new Role.Transfer(from, to, amount)
        : Role.OTHER;
  }

  private static Map<String, Long> balances(Map<?, ?> reported) {
    var balances = new HashMap<String, Long>();
    reported.forEach((account, balance) -> balances.put(String.valueOf(account), number(balance)));
    return balances;
  }

  @Override
  public Optional<String> lackingIn(History history) {
    boolean isOpened =
        IntStream.range(0, history.size()).anyMatch(i -> history.f(i).equals("open"));
    return isOpened
        ? Optional.empty()
        : Optional.of(
            "no account was ever opened, so the initial balances are unknown. Hint: have a client"
                + " open the accounts, or check only the totals with --checker bank-totals or"
                + " TransactionCheckers.bankTotals()");
  }

  @Override
  public Step<Map<String, Long>> step(Map<String, Long> balances, Call call) {
    return switch (call.f()) {
      case "open" -> open(balances, call);
      case "transfer" -> transfer(balances, call);
      case "read" -> call.seen() ? read(balances, call) : Step.to(balances);
      default -> Step.illegal("a bank does not support " + call.f());
    };
  }

  private static Step<Map<String, Long>> open(Map<String, Long> balances, Call call) {
    if (!(call.input() instanceof Map<?, ?> opened)) {
      return Step.illegal(
          "the input of an open must be a map of balances, but was " + call.input());
    }
    var after = new HashMap<>(balances);
    opened.forEach((account, balance) -> after.put((String) account, number(balance)));
    return Step.to(Collections.unmodifiableMap(after));
  }

  private static Step<Map<String, Long>> transfer(Map<String, Long> balances, Call call) {
    if (!(call.input() instanceof Map<?, ?> input
        && input.get("from") instanceof String from
        && input.get("to") instanceof String to
        && input.get("amount") instanceof Long amount)) {
      return Step.illegal(
          "the input of a transfer must be {from, to, amount}, but was " + call.input());
    }
    long left = balances.getOrDefault(from, 0L) - amount;
    if (left < 0) {
      return Step.illegal(
          "negative-balance",
          "a transfer of %d leaves account %s with a negative balance of %d"
              .formatted(amount, from, left));
    }
    var after = new HashMap<>(balances);
    after.put(from, left);
    after.merge(to, amount, Long::sum);
    return Step.to(Collections.unmodifiableMap(after));
  }

  private static Step<Map<String, Long>> read(Map<String, Long> balances, Call call) {
    if (!(call.output() instanceof Map<?, ?> result)
        || !(call.input() instanceof List<?> accounts && result.keySet().containsAll(accounts))) {
      return Step.illegal("a read of " + call.input() + " returns " + call.output());
    }
    for (var held : balances.entrySet()) {
      if (accounts.isEmpty() && held.getValue() != 0 && !result.containsKey(held.getKey())) {
        return Step.illegal(
            "a read of all accounts omits %s, whose balance is %d"
                .formatted(held.getKey(), held.getValue()));
      }
    }
    for (var entry : result.entrySet()) {
      long held = balances.getOrDefault(String.valueOf(entry.getKey()), 0L);
      if (number(entry.getValue()) != held) {
        return Step.illegal(
            "a read returns %s for account %s, but its balance is %d"
                .formatted(entry.getValue(), entry.getKey(), held));
      }
    }
    return Step.to(balances);
  }

  /** Returns the balance as a number; nil, which means never set, counts as 0. */
  private static long number(@Nullable Object balance) {
    return balance instanceof Long number ? number : 0L;
  }
}
