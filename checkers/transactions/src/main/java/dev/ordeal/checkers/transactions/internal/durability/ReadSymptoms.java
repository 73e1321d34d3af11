package dev.ordeal.checkers.transactions.internal.durability;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.transactions.internal.durability.CommittedWrites.Write;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists the anomaly names that fit some read of a history that is not strictly serializable. One
 * bug has many symptoms, and a test may expect one that is not among the few reported witnesses.
 */
final class ReadSymptoms {
  private final ReadIndex index;
  private final CommittedWrites committed;
  private final Set<String> names;
  private final Set<List<?>> attempted = new HashSet<>();

  /** Prepares to add names to a set, which keeps them if the budget runs out. */
  ReadSymptoms(ReadIndex index, Set<String> names) {
    this.index = index;
    this.names = names;
    committed = index.committed;
    KeyRead.transactions(index.history)
        .forEach(txn ->
            committed
                .writesOf(txn)
                .forEach(write -> attempted.add(Arrays.asList(write.key(), write.value()))));
  }

  Set<String> collect() {
    index.keys().forEach(this::ofResults);
    index.keys().forEach(key -> ofMisses(index.last(key)));
    index.keys().forEach(key -> index.reads(key).forEach(this::ofMisses));
    return names;
  }

  private void ofResults(Object key) {
    var writes = new HashMap<@Nullable Object, Write>();
    committed.writes(key).forEach(write -> writes.put(write.value(), write));
    var byTxn = new HashMap<Integer, List<?>>();
    var updaters = new HashMap<List<?>, Integer>();
    for (KeyRead read : index.reads(key)) {
      List<?> values = values(read);
      Budget.spend(4L * values.size());
      add("internal", !byTxn.computeIfAbsent(read.txn(), any -> values).equals(values));
      add(
          "lost-update",
          read.isUpdate() && updaters.computeIfAbsent(values, any -> read.txn()) != read.txn());
      add("duplicate-element", new HashSet<>(values).size() < values.size());
      for (Object value : values) {
        Write write = writes.get(value);
        if (write == null) {
          names.add(
              attempted.contains(Arrays.asList(key, value)) ? "aborted-read" : "thin-air-read");
        } else {
          add("future-read", index.precedes(read.txn(), write.txn()));
          add(
              index.nameOfLoss(write),
              committed.isList(key)
                  && index.isAbsent(write)
                  && read.txn() <= index.last(key).txn()
                  && !isPrefix(values(index.last(key)), values));
        }
      }
    }
  }

  private static boolean isPrefix(List<?> start, List<?> list) {
    return start.size() <= list.size() && start.equals(list.subList(0, start.size()));
  }

  private List<?> values(KeyRead read) {
    Object value = read.value();
    boolean isRegister = !committed.isList(read.key()) && !committed.writes(read.key()).isEmpty();
    if (value instanceof List<?> list && !isRegister) {
      return list;
    }
    return value == null ? List.of() : List.of(value);
  }

  private void ofMisses(KeyRead read) {
    int end = index.history.partner(read.txn());
    for (Write write : committed.unseen(read)) {
      if (index.history.time(write.txn()) > index.history.time(end)) {
        break;
      }
      add(
          "stale-read",
          committed.isAcknowledged(write.txn()) && index.precedes(write.txn(), read.txn())
              || index.seenUntil(read, write).filter(txn -> txn != read.txn()).isPresent());
      add(index.nameOfLoss(write), index.proofOfLoss(write).isPresent());
      for (Write other : committed.writesOf(write.txn())) {
        Budget.spend(20);
        if (!other.equals(write) && index.seenUntil(read, other).isPresent()) {
          boolean isOneKey = other.key().equals(write.key());
          add("intermediate-read", isOneKey && committed.isList(write.key()));
          add("read-skew", !isOneKey);
          add(
              "fractured-commit",
              !isOneKey && index.isAbsent(write) && index.showing(write).isEmpty());
        }
      }
    }
  }

  private void add(String name, boolean fits) {
    if (fits) {
      names.add(name);
    }
  }
}
