package dev.ordeal.checkers.transactions.internal.bank;

import dev.ordeal.checkers.internal.FlowSubsets;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.transactions.internal.Certainty;
import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a bank history: those that open the accounts, the transfers between accounts,
 * and the reads of balances.
 */
public final class Ledger {
  private final List<Operation> opens = new ArrayList<>();
  private final List<Transfer> transfers = new ArrayList<>();
  private final List<Operation> completed = new ArrayList<>();
  private final List<Read> readsOfAll;
  private final List<Read> reads;

  /** A transfer of money from one account to another. */
  record Transfer(Operation operation, String from, String to, long amount) {
    FlowSubsets.Move move() {
      return new FlowSubsets.Move(from, to, amount, 0);
    }

    boolean touches(String account) {
      return account.equals(from) || account.equals(to);
    }

    int begin() {
      return operation.invoke().index();
    }

    /** Returns the position of the completion, which must exist. */
    int completion() {
      return operation.completion().orElseThrow().index();
    }

    boolean isOk() {
      return operation.outcome() == Type.OK;
    }

    boolean isOpen() {
      return operation.outcome() == Type.INFO;
    }

    boolean overlaps(Transfer other) {
      return !Txn.precede(operation, other.operation) && !Txn.precede(other.operation, operation);
    }
  }

  /**
   * The result of a read. An account that is nil or missing has a balance of 0.
   *
   * @param absent the accounts that are nil or missing
   */
  record Read(Operation operation, Map<String, Long> balances, List<String> absent) {
    /** Returns whether it shows the state before the opening. */
    boolean isEmpty() {
      return balances.values().stream().allMatch(balance -> balance == 0);
    }

    /** Returns a clause that names the absent accounts; empty if there are none. */
    String vanished() {
      return absent.isEmpty() ? "" : "; the read is missing account " + String.join(", ", absent);
    }

    int completion() {
      return operation.completion().orElseThrow().index();
    }

    public long total() {
      return balances.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  public Ledger(History history) {
    history.operations().forEach(this::add);
    var accounts = new LinkedHashSet<String>();
    opens.forEach(open -> accounts.addAll(keys(open.invoke().value())));
    if (!isOpened()) {
      completed.forEach(read -> accounts.addAll(keys(result(read))));
    }
    readsOfAll =
        completed.stream()
            .filter(read -> isOfAll(read, accounts))
            .map(read -> read(read, accounts))
            .toList();
    reads = readsOfAll.stream().filter(read -> !read.isEmpty() || isAfterAnOpen(read)).toList();
  }

  private void add(Operation operation) {
    Object input = operation.invoke().value();
    switch (operation.f()) {
      case "open" -> opens.add(operation);
      case "transfer" -> transfer(operation, input).ifPresent(transfers::add);
      case "read" -> {
        if (operation.outcome() == Type.OK && result(operation) instanceof Map) {
          completed.add(operation);
        }
      }
      default -> {}
    }
  }

  /** The vocabulary leaves a failed operation as it was recorded, so it may have any shape. */
  private static Optional<Transfer> transfer(Operation operation, @Nullable Object input) {
    if (input instanceof Map<?, ?> map
        && map.get("from") != null
        && map.get("to") != null
        && map.get("amount") instanceof Long amount) {
      return Optional.of(
          new Transfer(
              operation, String.valueOf(map.get("from")), String.valueOf(map.get("to")), amount));
    }
    if (operation.outcome() == Type.FAIL) {
      return Optional.empty();
    }
    throw new IllegalArgumentException("a transfer must be {from, to, amount}, but was " + input);
  }

  private static @Nullable Object result(Operation read) {
    return read.completion().orElseThrow().value();
  }

  /** Returns whether a read requested all accounts. Its result may omit one that has vanished. */
  private static boolean isOfAll(Operation read, Set<String> accounts) {
    return !(read.invoke().value() instanceof List<?> requested)
        || requested.isEmpty()
        || requested.containsAll(accounts)
        || keys(result(read)).containsAll(accounts);
  }

  private static Read read(Operation operation, Set<String> accounts) {
    var result = (Map<?, ?>) Objects.requireNonNull(result(operation));
    var balances = new LinkedHashMap<>(balances(result).orElseThrow());
    accounts.forEach(account -> balances.putIfAbsent(account, 0L));
    var absent = accounts.stream().filter(account -> result.get(account) == null).toList();
    return new Read(operation, balances, absent);
  }

  private boolean isAfterAnOpen(Read read) {
    return isOpened()
        ? opens.stream()
            .anyMatch(open -> open.outcome() == Type.OK && Txn.precede(open, read.operation()))
        : readsOfAll.stream()
            .anyMatch(
                other -> !other.isEmpty() && Txn.precede(other.operation(), read.operation()));
  }

  static Optional<Map<String, Long>> balances(@Nullable Object returned) {
    if (!(returned instanceof Map<?, ?> map)) {
      return Optional.empty();
    }
    var balances = new LinkedHashMap<String, Long>();
    map.forEach((account, balance) ->
        balances.put((String) account, balance instanceof Long number ? number : 0L));
    return Optional.of(balances);
  }

  /** Returns the opening balances, if exactly one open may have taken effect. */
  Optional<Map<String, Long>> opening() {
    var mayHave = opens.stream().filter(open -> open.outcome() != Type.FAIL).toList();
    return mayHave.size() == 1 ? balances(mayHave.get(0).invoke().value()) : Optional.empty();
  }

  /**
   * Returns the opening balances if an open succeeded, and all others were attempts at the same.
   */
  Optional<Map<String, Long>> repeatedOpening() {
    var mayHave = opens.stream().filter(open -> open.outcome() != Type.FAIL).toList();
    boolean isOne =
        mayHave.stream().filter(open -> open.outcome() == Type.OK).count() == 1
            && mayHave.stream().map(open -> open.invoke().value()).distinct().count() == 1
            && transfers.stream().allMatch(one -> one.begin() > lastOpen().invoke().index());
    return isOne ? balances(mayHave.get(0).invoke().value()) : Optional.empty();
  }

  /** Returns the only open that may have taken effect, as if it had read its balances. */
  Optional<Read> openingState() {
    return opens.stream()
        .filter(open -> open.outcome() == Type.OK)
        .findFirst()
        .flatMap(open -> opening().map(balances -> new Read(open, balances, List.of())));
  }

  /**
   * Adds the open that a history lacks. It is derived from the first read that no transfer
   * overlaps.
   *
   * @return false if the initial balances cannot be derived
   */
  public boolean inferOpening(Certainty certainty) {
    var effective = transfers.stream().filter(one -> one.isOk() || one.isOpen()).toList();
    for (Read read : reads) {
      Budget.spend(effective.size());
      var begun =
          effective.stream()
              .filter(one -> !Txn.precede(read.operation(), one.operation()))
              .toList();
      if (begun.stream()
          .allMatch(one -> one.isOk() && Txn.precede(one.operation(), read.operation()))) {
        var balances = new LinkedHashMap<>(read.balances());
        begun.forEach(one -> IndeterminateTransfers.subtract(balances, one, one.amount()));
        certainty.beginWith(Op.invoke("open", balances), read.operation().invoke());
        return reads.size() == readsOfAll.size()
            && balances.values().stream().allMatch(balance -> balance >= 0)
            && effective.stream()
                .allMatch(
                    one -> read.balances().keySet().containsAll(List.of(one.from(), one.to())));
      }
    }
    return false;
  }

  Operation lastOpen() {
    return opens.get(opens.size() - 1);
  }

  /** Returns whether all opens that did not fail completed before a read began. */
  boolean isAfterOpening(Read read) {
    return opens.stream()
        .filter(open -> open.outcome() != Type.FAIL)
        .allMatch(open -> Txn.precede(open, read.operation()));
  }

  /** Returns whether the history has an open. Without one, the initial balances are unknown. */
  public boolean isOpened() {
    return !opens.isEmpty();
  }

  /**
   * Returns the total with which the accounts were opened, or empty if the opens disagree. Without
   * an open, returns the total of the first read of all accounts.
   */
  public Optional<Long> total() {
    if (!isOpened()) {
      return reads().stream().findFirst().map(Read::total);
    }
    var totals =
        opens.stream()
            .flatMap(open -> balances(open.invoke().value()).stream())
            .map(all -> all.values().stream().mapToLong(Long::longValue).sum())
            .distinct()
            .toList();
    return totals.size() == 1 ? Optional.of(totals.get(0)) : Optional.empty();
  }

  /** Returns the reads of all accounts in invocation order, except those before the opening. */
  public List<Read> reads() {
    return reads;
  }

  /** Returns all reads of all accounts, in the order in which they began. */
  List<Read> readsOfAll() {
    return readsOfAll;
  }

  private static Set<String> keys(@Nullable Object value) {
    return balances(value).map(Map::keySet).orElse(Set.of());
  }

  List<Transfer> transfers() {
    return transfers;
  }

  /** Returns whether every concurrent or later read returned the same balances as this one. */
  boolean isStableAfter(Read end) {
    return completed.stream()
        .filter(read -> !Txn.precede(read, end.operation()))
        .allMatch(read -> balances(result(read)).orElseThrow().equals(end.balances()));
  }

  /** Returns whether every acknowledged transfer completed before a read began. */
  boolean isQuietAt(Read read) {
    return transfers.stream()
        .filter(Transfer::isOk)
        .allMatch(transfer -> Txn.precede(transfer.operation(), read.operation()));
  }
}
