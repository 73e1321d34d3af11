package dev.ordeal.checkers.transactions.internal.durability;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.checkers.transactions.internal.durability.CommittedWrites.Write;
import dev.ordeal.checkers.transactions.internal.isolation.Rule;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The reads of all transactions, and what they show of each write. */
final class ReadIndex {
  private static final long BYTES_PER_OP = 400;

  final History history;
  final CommittedWrites committed;
  private final Map<Object, List<KeyRead>> byKey = new LinkedHashMap<>();
  private final Map<Object, Set<Write>> absent = new HashMap<>();
  private final Map<Write, List<KeyRead>> showing = new HashMap<>();

  ReadIndex(History history) {
    Budget.hold(BYTES_PER_OP * history.size());
    this.history = history;
    committed = new CommittedWrites(history, Rule.SERIAL);
    KeyRead.transactions(history)
        .forEach(txn ->
            readsOf(txn)
                .forEach(
                    read -> byKey.computeIfAbsent(read.key(), any -> new ArrayList<>()).add(read)));
  }

  /** Returns the reads of a transaction. Lists are given without its own earlier appends. */
  List<KeyRead> readsOf(int txn) {
    Budget.spend(20);
    var reads = new ArrayList<>(KeyRead.of(history, txn));
    if (committed.isAcknowledged(txn)) {
      var appends = new HashMap<Object, Integer>();
      for (List<?> step : KeyRead.steps(history, history.partner(txn))) {
        Object key = KeyRead.key(step);
        int own = appends.merge(key, "append".equals(step.get(0)) ? 1 : 0, Integer::sum);
        if (KeyRead.isRead(step)
            && own > 0
            && step.get(2) instanceof List<?> list
            && list.size() >= own) {
          reads.add(new KeyRead(txn, key, list.subList(0, list.size() - own), true));
        }
      }
    }
    return reads;
  }

  Set<Object> keys() {
    return byKey.keySet();
  }

  List<KeyRead> reads(Object key) {
    return byKey.getOrDefault(key, List.of());
  }

  KeyRead last(Object key) {
    return reads(key).get(reads(key).size() - 1);
  }

  /** Returns whether a write is newer than the result of the last read of its key. */
  boolean isAbsent(Write write) {
    return !reads(write.key()).isEmpty()
        && absent
            .computeIfAbsent(write.key(), key -> new HashSet<>(committed.unseen(last(key))))
            .contains(write);
  }

  List<KeyRead> showing(Write write) {
    return showing.computeIfAbsent(
        write,
        any -> {
          Budget.spend(8L * reads(write.key()).size());
          return reads(write.key()).stream().filter(read -> committed.shows(read, write)).toList();
        });
  }

  /** Returns a transaction that saw a write, and that either contains a read or precedes it. */
  Optional<Integer> seenUntil(KeyRead read, Write write) {
    return showing(write).stream()
        .map(KeyRead::txn)
        .takeWhile(txn -> txn <= read.txn())
        .filter(txn -> txn == read.txn() || precedes(txn, read.txn()))
        .findFirst();
  }

  /** Returns the transaction that proves an append committed before the last read missed it. */
  Optional<Integer> proofOfLoss(Write write) {
    if (!committed.isList(write.key()) || !isAbsent(write)) {
      return Optional.empty();
    }
    KeyRead last = last(write.key());
    return committed.isAcknowledged(write.txn()) && precedes(write.txn(), last.txn())
        ? Optional.of(write.txn())
        : seenUntil(last, write);
  }

  String nameOfLoss(Write write) {
    return committed.isAcknowledged(write.txn()) ? "lost-append" : "dirty-read";
  }

  boolean precedes(int first, int second) {
    return first < second && Txn.precede(operation(first), operation(second));
  }

  private Operation operation(int txn) {
    return new Operation(history.get(txn), history.completion(history.get(txn)));
  }
}
