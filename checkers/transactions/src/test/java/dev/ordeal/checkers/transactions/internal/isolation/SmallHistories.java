package dev.ordeal.checkers.transactions.internal.isolation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Generates a few random transactions whose reads return arbitrary versions, so that they violate
 * many isolation levels.
 */
final class SmallHistories {
  private static final int KEYS = 3;

  private final Random random;
  private final IntArrayList reads = new IntArrayList();
  private final IntArrayList readKeys = new IntArrayList();
  private final IntArrayList readVersions = new IntArrayList();
  private final IntArrayList writes = new IntArrayList();
  private final IntArrayList writeKeys = new IntArrayList();

  private SmallHistories(long seed) {
    random = new Random(seed);
  }

  static Transactions of(long seed, int most, boolean isOfLists) {
    return new SmallHistories(seed).make(most, isOfLists);
  }

  private Transactions make(int most, boolean isOfLists) {
    int count = 2 + random.nextInt(most - 1);
    for (int txn = 0; txn < count; txn++) {
      writes.add(writeKeys.size());
      IntStream.range(0, KEYS).filter(key -> random.nextInt(5) < 2).forEach(writeKeys::add);
    }
    writes.add(writeKeys.size());
    int[][] known = known(isOfLists);
    for (int txn = 0; txn < count; txn++) {
      reads.add(readKeys.size());
      int steps = random.nextInt(4);
      for (int i = 0; i < steps; i++) {
        read(txn, random.nextInt(KEYS), known, isOfLists);
      }
    }
    reads.add(readKeys.size());
    return transactions(count, known);
  }

  private void read(int txn, int key, int[][] known, boolean isOfLists) {
    var versions = new ArrayList<>(List.of(Transactions.INITIAL));
    for (int version = 0; version < writeKeys.size(); version++) {
      boolean isOwn = version >= writes.get(txn) && version < writes.get(txn + 1);
      boolean isShown =
          !isOfLists || IntStream.of(known[key]).anyMatch(Integer.valueOf(version)::equals);
      if (writeKeys.get(version) == key && !isOwn && isShown) {
        versions.add(version);
      }
    }
    readKeys.add(key);
    readVersions.add(versions.get(random.nextInt(versions.size())));
  }

  /**
   * Returns the known version order of each key. For lists, it is a random sequence of some
   * versions, and the others follow it. For registers, it is empty.
   */
  private int[][] known(boolean isOfLists) {
    int[][] known = new int[KEYS][];
    for (int key = 0; key < KEYS; key++) {
      int one = key;
      var versions =
          new ArrayList<>(
              IntStream.range(0, writeKeys.size())
                  .filter(version -> writeKeys.get(version) == one)
                  .boxed()
                  .toList());
      Collections.shuffle(versions, random);
      int read = isOfLists ? random.nextInt(versions.size() + 1) : 0;
      known[key] = versions.subList(0, read).stream().mapToInt(Integer::intValue).toArray();
    }
    return known;
  }

  private Transactions transactions(int count, int[][] known) {
    long[] begin = new long[count];
    long[] end = new long[count];
    for (int txn = 0; txn < count; txn++) {
      begin[txn] = 2L * txn;
      end[txn] =
          random.nextInt(6) == 0 ? Long.MAX_VALUE : begin[txn] + 1 + 2L * random.nextInt(count);
    }
    int[] sessions = new int[count];
    for (int txn = 0; txn < count; txn++) {
      int now = txn;
      int client = random.nextInt(3);
      // A client runs one transaction at a time.
      boolean isBusy =
          IntStream.range(0, txn).anyMatch(t -> sessions[t] == client && end[t] > begin[now]);
      sessions[txn] = isBusy ? 3 + txn : client;
    }
    return new Transactions(
        IntStream.range(0, count).toArray(),
        sessions,
        begin,
        end,
        reads.toArray(),
        readKeys.toArray(),
        readVersions.toArray(),
        writes.toArray(),
        writeKeys.toArray(),
        known,
        IntStream.range(0, KEYS).toArray());
  }
}
