package dev.ordeal.checkers.transactions.internal.isolation;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The transactions of a history that happened, in arrays: who wrote what last, and who read it.
 *
 * <p>What a transaction leaves at a key is a <i>version</i>; versions are numbered by their
 * writers, and each is a whole: a list with all that was appended to it before, or a register's
 * value. Who reads lists sees the order of those that are {@link #known}; all others of the key
 * came after these. Registers do not show theirs.
 *
 * @param places where each began in the history
 * @param sessions the process of each
 * @param begin when each began
 * @param end when each was seen to end; {@link Long#MAX_VALUE} if nobody saw it
 * @param reads what transaction t read are {@code readKeys} and {@code readVersions} from {@code
 *     reads[t]} to {@code reads[t + 1]}, in its order
 * @param readVersions which version each read found; {@link #INITIAL} if it was the first one
 * @param writes the versions of transaction t are those from {@code writes[t]} to {@code writes[t +
 *     1]}
 * @param writeKeys the key of each version
 * @param known per key the versions whose order somebody saw, the oldest first
 * @param names per key its number in the history: of some transactions only their keys are left
 * @param writers per version who wrote it
 */
@SuppressWarnings("ArrayRecordComponent") // Millions of transactions: a copy a call is too much.
record Transactions(
    int[] places,
    int[] sessions,
    long[] begin,
    long[] end,
    int[] reads,
    int[] readKeys,
    int[] readVersions,
    int[] writes,
    int[] writeKeys,
    int[][] known,
    int[] names,
    int[] writers) {

  /** What a key held before anybody wrote it. */
  static final int INITIAL = -1;

  /** Tells the writers of the versions by where those of each transaction begin. */
  Transactions(
      int[] places,
      int[] sessions,
      long[] begin,
      long[] end,
      int[] reads,
      int[] readKeys,
      int[] readVersions,
      int[] writes,
      int[] writeKeys,
      int[][] known,
      int[] names) {
    this(
        places,
        sessions,
        begin,
        end,
        reads,
        readKeys,
        readVersions,
        writes,
        writeKeys,
        known,
        names,
        writers(writes));
  }

  private static int[] writers(int[] writes) {
    int[] writers = new int[writes[writes.length - 1]];
    for (int txn = 0; txn + 1 < writes.length; txn++) {
      Arrays.fill(writers, writes[txn], writes[txn + 1], txn);
    }
    return writers;
  }

  /** How many there are. */
  int count() {
    return places.length;
  }

  int keys() {
    return known.length;
  }

  /** Per version the last of those that are known to be older, or {@link #INITIAL}. */
  int[] knownBefore() {
    int[] before = new int[writeKeys.length];
    for (int version = 0; version < before.length; version++) {
      int[] order = known[writeKeys[version]];
      before[version] = order.length == 0 ? INITIAL : order[order.length - 1];
    }
    for (int[] order : known) {
      for (int i = 0; i < order.length; i++) {
        before[order[i]] = i == 0 ? INITIAL : order[i - 1];
      }
    }
    return before;
  }

  /** The version that a transaction wrote of a key, or {@link #INITIAL} if it wrote none. */
  int versionOf(int txn, int key) {
    for (int version = writes[txn]; version < writes[txn + 1]; version++) {
      if (writeKeys[version] == key) {
        return version;
      }
    }
    return INITIAL;
  }

  /** Per version the one that its writer had read of the key, or {@link DependencyCycle#NONE}. */
  int[] updated() {
    int[] updated = new int[writeKeys.length];
    Arrays.fill(updated, DependencyCycle.NONE);
    for (int txn = 0; txn < count(); txn++) {
      for (int read = reads[txn]; read < reads[txn + 1]; read++) {
        int version = versionOf(txn, readKeys[read]);
        if (version != INITIAL) {
          updated[version] = readVersions[read];
        }
      }
    }
    return updated;
  }

  /** The versions of each key, in the order of who wrote them. */
  int[][] versionsByKey() {
    int[] sizes = new int[keys()];
    for (int key : writeKeys) {
      sizes[key]++;
    }
    int[][] versions = IntStream.of(sizes).mapToObj(int[]::new).toArray(int[][]::new);
    Arrays.fill(sizes, 0);
    for (int version = 0; version < writeKeys.length; version++) {
      int key = writeKeys[version];
      versions[key][sizes[key]++] = version;
    }
    return versions;
  }

  /**
   * Some of them alone, in ascending order: what they read of others counts as not read. Whatever
   * holds of all holds of some.
   */
  Transactions only(int[] some) {
    return Selection.of(this, some);
  }
}
