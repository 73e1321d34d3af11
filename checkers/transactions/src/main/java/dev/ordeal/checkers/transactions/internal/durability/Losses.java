package dev.ordeal.checkers.transactions.internal.durability;

import dev.ordeal.checkers.internal.finalstate.Shortfall;
import dev.ordeal.checkers.transactions.internal.Crashes;
import dev.ordeal.checkers.transactions.internal.durability.CommittedWrites.Write;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The writes of committed transactions that are missing at the end of a run. They are found by
 * comparing the committed writes with the read of each key that represents each node's final state,
 * which is normally the node's last read.
 */
final class Losses {
  /** A committed write, and a read that proves it missing. */
  record Loss(Write write, KeyRead read) {}

  private final CommittedWrites committed;
  private final Map<Object, List<KeyRead>> deciding;
  private final Map<Write, KeyRead> everywhere = new LinkedHashMap<>();
  private final List<Loss> onSomeNodes = new ArrayList<>();

  /** Compares the committed writes with the deciding reads of each key. */
  Losses(CommittedWrites committed, Map<Object, List<KeyRead>> deciding) {
    this.committed = committed;
    this.deciding = deciding;
    deciding.values().forEach(this::compare);
  }

  private void compare(List<KeyRead> reads) {
    var misses = new LinkedHashMap<Write, List<KeyRead>>();
    for (KeyRead read : reads) {
      for (Write write : committed.missing(read)) {
        misses.computeIfAbsent(write, any -> new ArrayList<>()).add(read);
      }
    }
    misses.forEach((write, missedBy) -> {

      // A register may hold a later value, which neither shows nor misses the write.
      Predicate<KeyRead> lacks = missedBy::contains;
      var shortfall =
          Shortfall.in(
                  reads,
                  lacks,
                  committed.isList(write.key())
                      ? read -> committed.shows(read, write)
                      : lacks.negate())
              .orElseThrow();
      KeyRead last = shortfall.missing();
      if (shortfall.holding().isPresent()) {
        onSomeNodes.add(new Loss(write, last));
      } else {
        everywhere.put(write, last);
      }
    });
  }

  /**
   * Adds the register writes that were lost in a crash and then overwritten. Where updates cannot
   * be lost, a transaction that writes a register has read its latest value, so that read decides.
   */
  void addOverwritten(History history, Crashes crashes) {
    if (crashes.all().isEmpty()) {
      return;
    }
    var lastReaders = new HashMap<List<?>, Integer>();
    var updates = new ArrayList<KeyRead>();
    KeyRead.after(history, -1)
        .filter(read -> !committed.isList(read.key()))
        .forEach(read -> {
          if (read.value() != null) {
            lastReaders.put(List.of(read.key(), read.value()), read.txn());
          }
          if (read.isUpdate()) {
            updates.add(read);
          }
        });
    for (KeyRead update : firstAfterEach(crashes, updates)) {
      for (Write write : committed.missing(update)) {
        int lastRead = lastReaders.getOrDefault(Arrays.asList(write.key(), write.value()), -1);
        if (crashes.between(Math.max(write.txn(), lastRead), update.txn()).isPresent()) {
          everywhere.putIfAbsent(write, update);
        }
      }
    }
  }

  /** Returns the first update of each key after each crash; later ones build on it. */
  private static List<KeyRead> firstAfterEach(Crashes crashes, List<KeyRead> updates) {
    var first = new LinkedHashMap<List<?>, KeyRead>();
    List<Op> all = crashes.all();
    int passed = 0;
    for (KeyRead update : updates) {
      while (passed < all.size() && all.get(passed).index() < update.txn()) {
        passed++;
      }
      if (passed > 0) {
        first.putIfAbsent(List.of(passed, update.key()), update);
      }
    }
    return List.copyOf(first.values());
  }

  /** Returns the writes that no node has, in the order of their transactions. */
  List<Loss> everywhere() {
    return everywhere.entrySet().stream()
        .map(one -> new Loss(one.getKey(), one.getValue()))
        .sorted(Comparator.comparingInt(loss -> loss.write.txn()))
        .toList();
  }

  /** Returns the writes that one node has and another one lacks. */
  List<Loss> onSomeNodes() {
    return onSomeNodes;
  }

  /** Returns the deciding reads that show a write. */
  List<KeyRead> showing(Write write) {
    return reads(write.key()).stream().filter(read -> committed.shows(read, write)).toList();
  }

  /** Returns the deciding reads of a key. */
  List<KeyRead> reads(Object key) {
    return deciding.getOrDefault(key, List.of());
  }
}
