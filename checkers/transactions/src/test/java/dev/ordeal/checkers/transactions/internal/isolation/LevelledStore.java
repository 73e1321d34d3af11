package dev.ordeal.checkers.transactions.internal.isolation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Generates transactions from a simulated store that provides exactly one isolation rule and no
 * more. Its histories satisfy that rule and eventually violate the stronger ones.
 */
final class LevelledStore {
  private static final int KEYS = 8;
  private static final int CLIENTS = 5;
  private static final int NO_TXN = -1;

  private final Rule rule;
  private final Random random;

  /** For each transaction, the transactions visible to it, including itself. */
  private final List<BitSet> seen = new ArrayList<>();

  private final List<BitSet> wrote = new ArrayList<>();
  private final List<int[]> versions = new ArrayList<>();
  private final List<int[]> reads = new ArrayList<>();

  private LevelledStore(Rule rule, long seed) {
    this.rule = rule;
    random = new Random(seed);
  }

  static Transactions run(Rule rule, long seed, int count) {
    var store = new LevelledStore(rule, seed);
    for (int txn = 0; txn < count; txn++) {
      store.commit(txn);
    }
    return store.transactions();
  }

  /**
   * Commits a random transaction after all others. It reads from the transactions visible to it.
   */
  private void commit(int txn) {
    var writes = new BitSet();
    IntStream.range(0, random.nextInt(3)).forEach(i -> writes.set(random.nextInt(KEYS)));
    BitSet sees = visible(txn, writes);
    var found = new ArrayList<int[]>();
    var order = new ArrayList<>(IntStream.range(0, KEYS).boxed().toList());
    Collections.shuffle(order, random);
    var saw = new BitSet();
    for (int key : order.subList(0, 1 + random.nextInt(3))) {
      int writer = rule == Rule.MONOTONIC ? anyNotOverwritten(txn, key, saw) : last(key, sees);
      found.add(new int[] {key, writer});
      if (writer != NO_TXN) {
        saw.set(writer);
      }
    }
    reads.add(found.stream().flatMapToInt(IntStream::of).toArray());
    wrote.add(writes);
    sees.set(txn);
    seen.add(sees);
  }

  /** Returns the last writer of a key among the visible transactions. */
  private int last(int key, BitSet sees) {
    return sees.stream().filter(txn -> wrote.get(txn).get(key)).max().orElse(NO_TXN);
  }

  /**
   * Returns a random writer of a key whose version was not overwritten by a transaction already
   * read from.
   */
  private int anyNotOverwritten(int txn, int key, BitSet saw) {
    int atLeast = last(key, saw);
    int[] writers =
        IntStream.range(0, txn)
            .filter(other -> other >= atLeast && wrote.get(other).get(key))
            .toArray();
    return writers.length == 0 ? NO_TXN : writers[random.nextInt(writers.length)];
  }

  private BitSet visible(int txn, BitSet writes) {
    var sees = new BitSet();
    switch (rule) {
      case SERIAL -> sees.set(0, txn);
      case PREFIX -> sees.set(0, random.nextInt(txn + 1));
      case SNAPSHOT -> sees.set(0, Math.max(random.nextInt(txn + 1), lastRival(txn, writes) + 1));
      case PARALLEL, CAUSAL -> {
        IntStream.range(0, txn)
            .filter(other -> random.nextInt(4) == 0)
            .forEach(other -> sees.or(seen.get(other)));
        IntStream.range(0, txn)
            .filter(other -> rule == Rule.PARALLEL && wrote.get(other).intersects(writes))
            .forEach(other -> sees.or(seen.get(other)));
      }
      default -> IntStream.range(0, txn).filter(other -> random.nextBoolean()).forEach(sees::set);
    }
    return sees;
  }

  private int lastRival(int txn, BitSet writes) {
    return IntStream.range(0, txn)
        .filter(other -> wrote.get(other).intersects(writes))
        .max()
        .orElse(NO_TXN);
  }

  private Transactions transactions() {
    int count = reads.size();
    var readsAt = new IntArrayList();
    var readKeys = new IntArrayList();
    var readVersions = new IntArrayList();
    var writesAt = new IntArrayList();
    var writeKeys = new IntArrayList();
    for (int txn = 0; txn < count; txn++) {
      writesAt.add(writeKeys.size());
      int[] own = new int[KEYS];
      wrote.get(txn).stream()
          .forEach(key -> {
            own[key] = writeKeys.size();
            writeKeys.add(key);
          });
      versions.add(own);
    }
    writesAt.add(writeKeys.size());
    for (int[] found : reads) {
      readsAt.add(readKeys.size());
      for (int i = 0; i < found.length; i += 2) {
        readKeys.add(found[i]);
        readVersions.add(
            found[i + 1] == NO_TXN ? Transactions.INITIAL : versions.get(found[i + 1])[found[i]]);
      }
    }
    readsAt.add(readKeys.size());
    int[] all = IntStream.range(0, count).toArray();
    return new Transactions(
        all,
        IntStream.of(all).map(txn -> txn % CLIENTS).toArray(),
        IntStream.of(all).mapToLong(txn -> 10L * txn).toArray(),
        IntStream.of(all).mapToLong(txn -> 10L * txn + 10L * CLIENTS - 5).toArray(),
        readsAt.toArray(),
        readKeys.toArray(),
        readVersions.toArray(),
        writesAt.toArray(),
        writeKeys.toArray(),
        new int[KEYS][0],
        IntStream.range(0, KEYS).toArray());
  }
}
