package dev.ordeal.checkers.transactions.internal.durability;

import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.transactions.internal.isolation.Rule;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.PlainData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index of the writes of transactions on lists and registers, for the durability check. It
 * determines which writes are committed and must therefore be visible to a read.
 *
 * <p>A transaction is committed if it was acknowledged. At isolation levels above read uncommitted,
 * an indeterminate transaction also counts as committed if a successful transaction read one of its
 * writes.
 */
public final class CommittedWrites {
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * An appended element or a written value.
   *
   * @param txn the position of the transaction's invocation
   */
  record Write(int txn, Object key, @Nullable Object value) {}

  private final History history;
  private final Rule rule;
  private final int heal;
  private final long grace;
  private final Map<Object, List<Write>> byKey = new LinkedHashMap<>();
  private final Set<Object> lists = new HashSet<>();

  /** For each indeterminate transaction that was read, the invocation of its first reader. */
  private final Map<Integer, Integer> firstReaders = new HashMap<>();

  /** Collects the writes of a history whose transactions are isolated by this rule. */
  public CommittedWrites(History history, Rule rule) {
    this.history = history;
    this.rule = rule;
    heal = EndPhase.begin(history).orElse(history.size());
    grace = FinalHeal.in(history).map(recorded -> recorded.stability().toNanos() / 2).orElse(0L);
    var indeterminate = new HashMap<Object, Map<@Nullable Object, Integer>>();
    KeyRead.transactions(history)
        .filter(txn -> history.outcome(txn) != Op.Type.FAIL)
        .forEach(txn -> add(txn, indeterminate));
    indeterminate.forEach(this::removeRepeated);
    if (rule != Rule.WRITES && !indeterminate.isEmpty()) {
      findReaders(indeterminate);
    }
  }

  /** A read of a value that was written twice does not prove that either writer committed. */
  private void removeRepeated(Object key, Map<@Nullable Object, Integer> writers) {
    var once = new HashSet<@Nullable Object>();
    writes(key).stream()
        .filter(write -> !once.add(write.value))
        .forEach(write -> writers.remove(write.value));
  }

  private void add(int txn, Map<Object, Map<@Nullable Object, Integer>> indeterminate) {
    for (List<?> step : KeyRead.steps(history, txn)) {
      Budget.spend(20);
      if (KeyRead.isRead(step)) {
        continue;
      }
      var write = new Write(txn, KeyRead.key(step), step.get(2));
      List<Write> writes = byKey.computeIfAbsent(write.key, any -> new ArrayList<>());
      writes.add(write);
      if ("append".equals(step.get(0))) {
        lists.add(write.key);
      }
      if (history.outcome(txn) == Op.Type.INFO && write.value != null) {
        indeterminate.computeIfAbsent(write.key, any -> new HashMap<>()).put(write.value, txn);
      }
    }
  }

  /** Visits transactions in the order of their completions, so the first reader ended first. */
  private void findReaders(Map<Object, Map<@Nullable Object, Integer>> unread) {
    var previous = new HashMap<Object, List<?>>();
    int[] completions =
        KeyRead.transactions(history)
            .map(history::partner)
            .filter(at -> at >= 0)
            .sorted()
            .toArray();
    for (int at : completions) {
      for (KeyRead read : KeyRead.of(history, history.partner(at))) {
        Map<@Nullable Object, Integer> writers = unread.getOrDefault(read.key(), Map.of());
        for (Object value : writers.isEmpty() ? List.of() : newValues(read, previous)) {
          Integer writer = writers.remove(value);
          if (writer != null) {
            firstReaders.putIfAbsent(writer, read.txn());
          }
        }
      }
    }
  }

  /** Skips the elements that the previous read of a list has shown already. */
  private List<?> newValues(KeyRead read, Map<Object, List<?>> previous) {
    if (!isList(read.key()) || !(read.value() instanceof List<?> list)) {
      return Collections.singletonList(read.value());
    }
    List<?> before = previous.put(read.key(), list);
    return before == null ? list : PlainData.behind(list, before).orElse(list);
  }

  /** Returns whether a read that begins now and returns this value shows all committed writes. */
  public boolean isComplete(Object key, @Nullable Object value) {
    return missing(key, value, NEVER).isEmpty();
  }

  /** Returns the writes that were committed before a read began, and that it does not show. */
  List<Write> missing(KeyRead read) {
    return missing(read.key(), read.value(), history.time(read.txn()));
  }

  private List<Write> missing(Object key, @Nullable Object value, long begin) {
    Budget.spend(8L * writes(key).size());
    var due = writes(key).stream().filter(write -> dueSince(write.txn) < begin);
    if (isList(key)) {
      var found = new HashSet<@Nullable Object>(value instanceof List<?> list ? list : List.of());
      return due.filter(write -> !found.contains(write.value)).toList();
    }
    var writers = writes(key).stream().filter(one -> Objects.equals(one.value, value)).toList();
    if (value == null) {
      return writers.isEmpty() ? due.toList() : List.of();
    }
    // A value that no transaction or several transactions wrote is left to the isolation checker.
    return writers.size() == 1
        ? due.filter(write -> replaces(write, writers.get(0))).toList()
        : List.of();
  }

  /**
   * Returns the writes of other transactions that, if committed, are newer than a read's result.
   */
  List<Write> unseen(KeyRead read) {
    List<Write> all = writes(read.key());
    Budget.spend(all.size());
    Stream<Write> newer;
    if (isList(read.key())) {
      var found =
          new HashSet<@Nullable Object>(read.value() instanceof List<?> list ? list : List.of());
      newer = all.stream().filter(write -> !found.contains(write.value));
    } else if (read.value() == null || all.stream().anyMatch(write -> shows(read, write))) {
      newer = missing(read.key(), read.value(), NEVER).stream();
    } else {
      // The value was aborted or never written, so only the updates that read it are newer.
      newer =
          all.stream()
              .filter(write ->
                  KeyRead.of(history, write.txn)
                      .contains(new KeyRead(write.txn, read.key(), read.value(), true)));
    }
    return newer.filter(write -> write.txn != read.txn()).toList();
  }

  /** A write replaces one that it read, and one that had committed before it began. */
  private boolean replaces(Write later, Write earlier) {
    if (later.txn == earlier.txn) {
      return false;
    }
    return committedAt(earlier.txn) < history.time(later.txn)
        || rule != Rule.WRITES
            && KeyRead.of(history, later.txn).stream().anyMatch(read -> shows(read, earlier));
  }

  /** Returns whether a read returned the value of a write, or a list with its element. */
  boolean shows(KeyRead read, Write write) {
    return read.key().equals(write.key)
        && (isList(write.key)
            ? read.value() instanceof List<?> list && list.contains(write.value)
            : Objects.equals(read.value(), write.value));
  }

  private long committedAt(int txn) {
    OptionalInt proof = isAcknowledged(txn) ? OptionalInt.of(txn) : firstReader(txn);
    return proof.isPresent() ? history.time(history.partner(proof.getAsInt())) : NEVER;
  }

  /**
   * The final phase does not wait for a transaction that is first read during that phase. Its other
   * writes are due only if the level makes them visible together, and only after a grace period.
   */
  private long dueSince(int txn) {
    long committed = committedAt(txn);
    if (committed == NEVER || isAcknowledged(txn) || firstReader(txn).orElseThrow() < heal) {
      return committed;
    }
    return rule.includes(Rule.MONOTONIC) ? committed + grace : NEVER;
  }

  boolean isAcknowledged(int txn) {
    return history.outcome(txn) == Op.Type.OK;
  }

  /** Returns the invocation of the first transaction that read an indeterminate one. */
  OptionalInt firstReader(int txn) {
    Integer reader = firstReaders.get(txn);
    return reader == null ? OptionalInt.empty() : OptionalInt.of(reader);
  }

  boolean isList(Object key) {
    return lists.contains(key);
  }

  /** Returns the keys that an acknowledged transaction wrote. */
  List<Object> keys() {
    return byKey.keySet().stream()
        .filter(key -> writes(key).stream().anyMatch(write -> isAcknowledged(write.txn)))
        .toList();
  }

  List<Write> writes(Object key) {
    return byKey.getOrDefault(key, List.of());
  }

  /** Returns the writes of one transaction. */
  List<Write> writesOf(int txn) {
    return KeyRead.steps(history, txn).stream()
        .filter(step -> !KeyRead.isRead(step))
        .map(step -> new Write(txn, KeyRead.key(step), step.get(2)))
        .toList();
  }
}
