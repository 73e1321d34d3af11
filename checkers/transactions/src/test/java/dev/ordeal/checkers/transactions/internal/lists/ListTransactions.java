package dev.ordeal.checkers.transactions.internal.lists;

import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.checkers.transactions.internal.Txn.Step;
import dev.ordeal.checkers.transactions.internal.Txn.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An index of the appends and reads in a history of list-append transactions. It assumes that no
 * element is appended to the same key twice.
 */
public final class ListTransactions {

  /**
   * The first read of a list in a transaction.
   *
   * @param own the number of elements that the transaction had appended by then; they end the list
   * @param list the list that was returned
   */
  record Read(Txn txn, Object key, int own, List<?> list) {
    /** Returns the number of elements that other transactions appended. */
    int foreign() {
      return list.size() - own;
    }
  }

  private final List<Txn> txns;
  private final Map<Version, Txn> writers = new HashMap<>();
  private final Map<Object, List<Read>> reads = new LinkedHashMap<>();
  private final Map<Object, Read> last = new HashMap<>();
  private final Map<Version, Integer> places = new HashMap<>();
  private final Set<Read> incompatibleReads = Collections.newSetFromMap(new IdentityHashMap<>());

  public ListTransactions(List<Txn> txns) {
    this.txns = txns;
    for (Txn txn : txns) {
      for (Step step : txn.steps()) {
        if (step.f().equals("append")) {
          writers.merge(step.version(), txn, (one, other) -> one.isFailed() ? other : one);
        }
      }
      if (txn.isOk()) {
        addReads(txn);
      }
    }
    last.values().forEach(this::compare);
  }

  private void compare(Read newest) {
    for (int i = 0; i < newest.list().size(); i++) {
      places.putIfAbsent(new Version(newest.key(), newest.list().get(i)), i);
    }
    for (Read read : reads(newest.key())) {
      if (alike(read.list(), newest.list()) < read.list().size()) {
        incompatibleReads.add(read);
      }
    }
  }

  private void addReads(Txn txn) {
    var own = new HashMap<Object, Integer>();
    var seen = new HashMap<Object, Read>();
    for (Step step : txn.steps()) {
      if (step.f().equals("append")) {
        own.merge(step.key(), 1, Integer::sum);
      } else if (step.isRead() && !seen.containsKey(step.key())) {
        var list = step.value() instanceof List<?> items ? items : List.of();
        int mine = Math.min(list.size(), own.getOrDefault(step.key(), 0));
        var read = new Read(txn, step.key(), mine, list);
        seen.put(step.key(), read);
        reads.computeIfAbsent(step.key(), any -> new ArrayList<>()).add(read);
        last.merge(step.key(), read, (a, b) -> b.txn().begin() >= a.txn().begin() ? b : a);
      }
    }
  }

  List<Txn> txns() {
    return txns;
  }

  /** Returns the transaction that appended an element, if there is one. */
  Optional<Txn> writer(Object key, @Nullable Object element) {
    return Optional.ofNullable(writers.get(new Version(key, element)));
  }

  /** Returns the reads of each key, in the invocation order of their transactions. */
  Map<Object, List<Read>> reads() {
    return reads;
  }

  /** Returns the reads of a key. */
  List<Read> reads(Object key) {
    return reads.getOrDefault(key, List.of());
  }

  /** Returns the read of a key that began last. */
  Optional<Read> last(Object key) {
    return Optional.ofNullable(last.get(key));
  }

  /** Returns the index of an element in the last read of its list, or -1. */
  int place(Version version) {
    return places.getOrDefault(version, -1);
  }

  /** Returns whether a read contains an element, ignoring the appends of its own transaction. */
  boolean shows(Read read, Version version) {
    if (incompatibleReads.contains(read)) {
      return read.list().subList(0, read.foreign()).contains(version.value());
    }
    int place = place(version);
    return place >= 0 && place < read.foreign();
  }

  /** Returns whether a read is not a prefix of the last read of its key. */
  boolean isIncompatible(Read read) {
    return incompatibleReads.contains(read);
  }

  /** Returns the appends of a transaction, in order. */
  static List<Version> appends(Txn txn) {
    return txn.steps().stream().filter(s -> s.f().equals("append")).map(Step::version).toList();
  }

  /** Returns the length of the common prefix of two lists. */
  static int alike(List<?> one, List<?> other) {
    int most = Math.min(one.size(), other.size());
    for (int i = 0; i < most; i++) {
      if (!Objects.equals(one.get(i), other.get(i))) {
        return i;
      }
    }
    return most;
  }
}
