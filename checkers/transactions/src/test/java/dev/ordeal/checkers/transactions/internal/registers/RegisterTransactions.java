package dev.ordeal.checkers.transactions.internal.registers;

import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.checkers.transactions.internal.Txn.Step;
import dev.ordeal.checkers.transactions.internal.Txn.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An index of the writes and reads in a history of register transactions. It assumes that no value
 * is written to the same key twice.
 */
public final class RegisterTransactions {

  /** The value that a transaction read from a register before it wrote that register itself. */
  record Read(Txn txn, Version version) {}

  private final List<Txn> txns;
  private final Map<Version, Txn> writers = new HashMap<>();
  private final Map<Object, List<Read>> reads = new LinkedHashMap<>();
  private final Map<Txn, Map<Object, Version>> found = new IdentityHashMap<>();
  private final Map<Object, Map<Version, Txn>> left = new HashMap<>();
  private final Map<Version, Read> firstReads = new HashMap<>();
  private final Map<Object, LateReads> lateReads = new HashMap<>();

  public RegisterTransactions(List<Txn> txns) {
    this.txns = txns;
    for (Txn txn : txns) {
      for (Step step : txn.steps()) {
        if (step.f().equals("w")) {
          writers.merge(step.version(), txn, (one, other) -> one.isFailed() ? other : one);
        }
      }
      if (txn.isOk()) {
        addReads(txn);
        left(txn).forEach((key, last) -> leftAt(key).put(last, txn));
      }
    }
    reads.forEach(this::index);
  }

  private Map<Version, Txn> leftAt(Object key) {
    return left.computeIfAbsent(key, any -> new LinkedHashMap<>());
  }

  private void index(Object key, List<Read> all) {
    lateReads.put(key, new LateReads(all, this::writer));
    all.stream()
        .filter(read -> writers.get(read.version()) != read.txn())
        .forEach(read -> firstReads.putIfAbsent(read.version(), read));
  }

  private void addReads(Txn txn) {
    var known = new HashSet<Object>();
    for (Step step : txn.steps()) {
      if (known.add(step.key()) && step.isRead()) {
        var read = new Read(txn, step.version());
        reads.computeIfAbsent(step.key(), any -> new ArrayList<>()).add(read);
        found.computeIfAbsent(txn, any -> new HashMap<>()).put(step.key(), step.version());
      }
    }
  }

  List<Txn> txns() {
    return txns;
  }

  Optional<Txn> writer(Version version) {
    return Optional.ofNullable(writers.get(version));
  }

  /** Returns the reads of each key, in the invocation order of their transactions. */
  Map<Object, List<Read>> reads() {
    return reads;
  }

  List<Read> reads(Object key) {
    return reads.getOrDefault(key, List.of());
  }

  /** Returns the earliest read of a version by a transaction other than its writer. */
  Optional<Read> firstRead(Version version) {
    return Optional.ofNullable(firstReads.get(version));
  }

  /** Returns the value that a transaction read from a register before writing it, or null. */
  private @Nullable Version found(Txn txn, Object key) {
    return found.getOrDefault(txn, Map.of()).get(key);
  }

  /** Returns whether {@code reader} read a value that {@code replacing} overwrote. */
  boolean isStale(Txn reader, Object key, Txn replacing) {
    Version version = found(reader, key);
    return version != null && isOverwritten(version, replacing);
  }

  /**
   * Returns whether a transaction that began after {@code ended} completed may have read a value
   * that {@code replacing} overwrote.
   */
  boolean mayBeStaleAfter(Txn ended, Object key, Txn replacing) {
    LateReads late = lateReads.get(key);
    return late != null && late.mayBeStale(ended.end(), replacing, found(replacing, key));
  }

  /** Returns the last read of a version that was read. */
  Read lastRead(Version version) {
    return Objects.requireNonNull(lateReads.get(version.key())).last(version);
  }

  boolean isRead(Version version) {
    LateReads late = lateReads.get(version.key());
    return late != null && late.isRead(version);
  }

  /** Returns the last value that a transaction wrote to each key. */
  static Map<Object, Version> left(Txn txn) {
    var left = new LinkedHashMap<Object, Version>();
    for (Step step : txn.steps()) {
      if (step.f().equals("w")) {
        left.put(step.key(), step.version());
      }
    }
    return left;
  }

  /**
   * Returns whether a version precedes a transaction's write of its key: the transaction read that
   * version, or its writer completed before the transaction began.
   */
  boolean isOverwritten(Version version, Txn by) {
    Txn writer = writers.get(version);
    return (writer == null ? version.value() == null : writer.precedes(by))
        || version.equals(found(by, version.key()));
  }

  /**
   * Returns, for each value of a register, the first transaction to complete that wrote or read it.
   */
  Map<Version, Txn> firstSigns(Object key) {
    var signs = new LinkedHashMap<>(left.getOrDefault(key, Map.of()));
    for (Read read : reads(key)) {
      if (read.version().value() != null) {
        signs.merge(read.version(), read.txn(), (a, b) -> b.end() < a.end() ? b : a);
      }
    }
    return signs;
  }
}
