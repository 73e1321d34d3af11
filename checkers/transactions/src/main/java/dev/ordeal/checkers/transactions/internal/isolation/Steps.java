package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The reads and writes of all transactions in a history, with keys and values encoded as numbers.
 * Only externally visible steps are kept: a transaction's writes, and its reads of a key before it
 * wrote that key.
 */
final class Steps {
  /** The writer of a version that was never written. */
  static final int NO_TXN = -1;

  private static final String F = "txn";
  private static final int VALUE = 2;
  private static final long WORK_PER_STEP = 20;

  final VersionTable versions = new VersionTable();
  final IntArrayList places = new IntArrayList();

  /** The writer of each version. */
  final IntArrayList writers = new IntArrayList();

  /**
   * Transaction t wrote the versions in {@code written} from {@code writes[t]} to {@code writes[t +
   * 1]}.
   */
  final IntArrayList writes = new IntArrayList();

  final IntArrayList written = new IntArrayList();

  /**
   * The offsets of each transaction's reads. A read has a key and a version, which may be {@link
   * Transactions#INITIAL}.
   */
  final IntArrayList reads = new IntArrayList();

  final IntArrayList readKeys = new IntArrayList();
  final IntArrayList read = new IntArrayList();

  final Map<Integer, KnownList> lists = new HashMap<>();

  /** The versions that were read. */
  final BitSet seen = new BitSet();

  final DirectAnomalies directAnomalies;
  private final History history;
  private final KeyKinds kinds;
  private final boolean skipsDirtyReads;
  private final Map<Object, Integer> keys = new HashMap<>();
  private final List<Object> keyNames = new ArrayList<>();
  private boolean isAmbiguous;

  /** Reads the steps, optionally without the elements of lists that were not acknowledged. */
  Steps(History history, boolean skipsDirtyReads) {
    this.history = history;
    this.skipsDirtyReads = skipsDirtyReads;
    kinds = new KeyKinds(history);
    directAnomalies = new DirectAnomalies(history);
    for (int at = 0; at < history.size(); at++) {
      if (history.type(at) == Type.INVOKE && history.process(at) >= 0 && history.f(at).equals(F)) {
        add(at);
      }
    }
    writes.add(written.size());
    reads.add(read.size());
    writers.fill(versions.size(), NO_TXN);
  }

  int keyCount() {
    return keys.size();
  }

  /** Returns whether some read may not be traceable to one write. */
  boolean isAmbiguous() {
    return isAmbiguous || kinds.hasMixedKey();
  }

  boolean hasUnacknowledgedAppends() {
    return kinds.hasUnacknowledgedAppends();
  }

  Type outcome(int txn) {
    return history.outcome(places.get(txn));
  }

  private void add(int at) {
    int txn = places.size();
    places.add(at);
    writes.add(written.size());
    reads.add(read.size());
    boolean isOk = history.outcome(at) == Type.OK;
    int end = isOk ? history.partner(at) : at;
    List<?> steps =
        history.outcome(at) == Type.FAIL
            ? Txn.failedWrites(history.value(at))
            : steps(history.value(end));
    if (isOk && !history.isSameSteps(at, end, "r") && !fits(steps(history.value(at)), steps)) {
      directAnomalies.add(
          "malformed-answer",
          "the steps of the result do not match those of the transaction",
          true,
          at);
      steps = List.of();
    }
    Budget.spend(WORK_PER_STEP * steps.size());
    for (int i = 0; i < steps.size(); i++) {
      List<?> step = (List<?>) steps.get(i);
      int key = key(Objects.requireNonNull(step.get(1)));
      if (!"r".equals(step.get(0))) {
        write(txn, key, step.get(VALUE));
      } else if (isOk) {
        read(txn, key, step.get(VALUE));
      }
    }
  }

  private static List<?> steps(@Nullable Object value) {
    return value instanceof List<?> list ? list : List.of();
  }

  private static boolean fits(List<?> requested, List<?> returned) {
    if (requested.size() != returned.size()) {
      return false;
    }
    for (int i = 0; i < requested.size(); i++) {
      List<?> one = (List<?>) requested.get(i);
      List<?> other = (List<?>) returned.get(i);
      boolean isAlike =
          Objects.equals(one.get(0), other.get(0)) && Objects.equals(one.get(1), other.get(1));
      if (!isAlike
          || !"r".equals(one.get(0)) && !Objects.equals(one.get(VALUE), other.get(VALUE))) {
        return false;
      }
    }
    return true;
  }

  private int key(Object key) {
    Integer known = keys.putIfAbsent(key, keyNames.size());
    if (known == null) {
      keyNames.add(key);
    }
    return known == null ? keyNames.size() - 1 : known;
  }

  private void write(int txn, int key, @Nullable Object value) {
    int version = versions.number(key, value);
    writers.fill(version + 1, NO_TXN);
    int earlier = writers.get(version);
    // A failed write had no effect, so a read of its value shows any other write of that value.
    if (earlier == NO_TXN || outcome(earlier) == Type.FAIL) {
      writers.set(version, txn);
    } else if (outcome(txn) != Type.FAIL) {
      isAmbiguous |= value != null || kinds.isList(keyName(key));
      writers.set(version, txn);
    }
    written.add(version);
  }

  private void read(int txn, int key, @Nullable Object value) {
    List<Integer> own = own(txn, key);
    Object name = keyName(key);
    if (value == null && own.isEmpty() && kinds.isDeleted(name)) {
      isAmbiguous = true;
    }
    if (kinds.isList(name) && value != null && !(value instanceof List)) {
      directAnomalies.unwritten(places.get(txn));
    } else if (kinds.isList(name) || value instanceof List && !kinds.isRegister(name)) {
      List<?> list = value instanceof List<?> elements ? elements : List.of();
      readList(txn, key, skipsDirtyReads ? kinds.acknowledged(name, list) : list, own);
    } else if (own.isEmpty()) {
      addRead(key, value == null ? Transactions.INITIAL : versions.number(key, value));
    } else if (versions.number(key, value) != own.get(own.size() - 1)) {
      directAnomalies.internal(places.get(txn), keyName(key));
    }
  }

  private void addRead(int key, int version) {
    readKeys.add(key);
    read.add(version);
    if (version != Transactions.INITIAL) {
      seen.set(version);
    }
  }

  /** Returns the versions that a transaction has written to a key so far. */
  private List<Integer> own(int txn, int key) {
    List<Integer> own = List.of();
    for (int at = writes.get(txn); at < written.size(); at++) {
      if (versions.key(written.get(at)) == key) {
        own = own.isEmpty() ? new ArrayList<>() : own;
        own.add(written.get(at));
      }
    }
    return own;
  }

  /** Records a read of a list, which must end with the transaction's own appends. */
  private void readList(int txn, int key, List<?> list, List<Integer> own) {
    int foreign = list.size() - own.size();
    KnownList known = lists.computeIfAbsent(key, any -> new KnownList(versions, key, seen));
    for (int i = 0; i < own.size(); i++) {
      if (foreign < 0 || versions.number(key, list.get(foreign + i)) != own.get(i)) {
        directAnomalies.internal(places.get(txn), keyName(key));
        return;
      }
    }
    switch (known.read(list, places.get(txn))) {
      case OTHER -> directAnomalies.differ(places.get(txn), known.longestReader(), keyName(key));
      case REPEATING ->
          directAnomalies.add(
              "duplicate-element",
              "an element is read twice in the list of key %s, but was appended only once"
                  .formatted(keyName(key)),
              true,
              places.get(txn));
      default -> addRead(key, foreign == 0 ? Transactions.INITIAL : known.version(foreign - 1));
    }
  }

  /** Returns a key as it appears in the history. */
  Object keyName(int key) {
    return keyNames.get(key);
  }
}
