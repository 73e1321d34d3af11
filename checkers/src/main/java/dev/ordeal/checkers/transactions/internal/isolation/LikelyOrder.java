package dev.ordeal.checkers.transactions.internal.isolation;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Guesses in which order versions were written; nothing rests on the guess but the time that a
 * search takes.
 *
 * <p>A version was there when its writer, or any who read it, had ended, and it was still there
 * when the last of them began. So one came before another if it was there before the other was last
 * needed; and if that holds in one direction only, the sums of both times are in that order, too.
 * Whoever read a version and replaced it came next.
 */
final class LikelyOrder {
  private static final int NONE = VersionOrder.NONE;

  private final Transactions txns;
  private final VersionOrder order;
  private final int[] writers;

  /** Per version by when it was there. */
  private final long[] there;

  /** Per version until when it was there at least. */
  private final long[] needed;

  /** Per version the one that replaced it by somebody who had read it. */
  private final int[] update;

  private final boolean[] isUpdate;

  /** Per key its versions, in the order guessed so far. */
  private final int[][] versions;

  LikelyOrder(Transactions txns) {
    this.txns = txns;
    order = new VersionOrder(txns);
    writers = txns.writers();
    there = IntStream.of(writers).mapToLong(writer -> txns.end()[writer]).toArray();
    needed = IntStream.of(writers).mapToLong(writer -> txns.begin()[writer]).toArray();
    update = new int[writers.length];
    isUpdate = new boolean[writers.length];
    versions = txns.versionsByKey();
    Arrays.fill(update, NONE);
    for (int txn = 0; txn < txns.count(); txn++) {
      for (int read = txns.reads()[txn]; read < txns.reads()[txn + 1]; read++) {
        int version = txns.readVersions()[read];
        if (version != Transactions.INITIAL) {
          there[version] = Math.min(there[version], txns.end()[txn]);
          needed[version] = Math.max(needed[version], txns.begin()[txn]);
          updated(version, txns.versionOf(txn, txns.readKeys()[read]));
        }
      }
    }
  }

  private void updated(int version, int by) {
    boolean isFree = by != Transactions.INITIAL && update[version] == NONE && !isUpdate[by];
    if (isFree && by != version && !isKnown(version) && !isKnown(by)) {
      update[version] = by;
      isUpdate[by] = true;
    }
  }

  private boolean isKnown(int version) {
    return order.knownPlace(version) < Integer.MAX_VALUE;
  }

  /**
   * The transactions in the order guessed: versions are put into an order key by key, and then all
   * together. Who is in a circle is missing.
   *
   * @param rule that they are supposed to keep, as {@link LikelyCommits} knows it
   */
  int[] commits(Rule rule) {
    for (int key = 0; key < versions.length; key++) {
      versions[key] = sorted(key, this::middle);
    }
    long[] middles = new long[txns.count()];
    for (int txn = 0; txn < middles.length; txn++) {
      int first = txns.writes()[txn];
      middles[txn] =
          first < txns.writes()[txn + 1]
              ? middle(first)
              : txns.begin()[txn] / 2 + txns.end()[txn] / 2;
    }
    return likelyCommits(rule).order(middles);
  }

  private LikelyCommits likelyCommits(Rule rule) {
    var commits = new LikelyCommits(txns, rule);
    if (rule == Rule.SERIAL) {
      commits.missed(versions);
    }
    for (int key = 0; key < versions.length; key++) {
      int[] sorted = versions[key];
      for (int i = txns.known()[key].length + 1; i < sorted.length; i++) {
        if (sureness(sorted[i - 1], sorted[i]) == Long.MAX_VALUE) {
          commits.before(writers[sorted[i - 1]], writers[sorted[i]]);
        }
      }
    }
    for (int txn = 0; txn < txns.count(); txn++) {
      for (int read = txns.reads()[txn]; read < txns.reads()[txn + 1]; read++) {
        int version = txns.readVersions()[read];
        if (version != Transactions.INITIAL && update[version] != NONE) {
          commits.before(txn, writers[update[version]]);
        }
      }
    }
    return commits;
  }

  /** The order of versions that goes with an order of transactions. */
  VersionOrder order(int[] commits) {
    int[] places = new int[txns.count()];
    Arrays.fill(places, Integer.MAX_VALUE);
    IntStream.range(0, commits.length).forEach(at -> places[commits[at]] = at);
    for (int key = 0; key < versions.length; key++) {
      order.set(key, sorted(key, version -> places[writers[version]]));
    }
    return order;
  }

  private long middle(int version) {
    return there[version] / 2 + needed[version] / 2;
  }

  /** How sure it is that one version came before another, by time alone. */
  long sureness(int earlier, int later) {
    boolean isSure = there[earlier] < needed[later] && there[later] >= needed[earlier];
    return isSure ? Long.MAX_VALUE : middle(later) - middle(earlier);
  }

  /** The versions of a key: those whose order is known, and then the others. */
  private int[] sorted(int key, IntToLongFunction by) {
    int[] known = txns.known()[key];
    int[] all = versions[key];
    if (all.length == known.length) {
      return known;
    }
    int[] heads =
        IntStream.of(all)
            .filter(version -> !isUpdate[version] && !isKnown(version))
            .boxed()
            .sorted(Comparator.comparingLong(by::applyAsLong))
            .mapToInt(Integer::intValue)
            .toArray();
    var sorted = new IntArrayList();
    IntStream.of(known).forEach(sorted::add);
    for (int head : heads) {
      for (int version = head; version != NONE; version = update[version]) {
        sorted.add(version);
      }
    }
    return sorted.size() == all.length ? sorted.toArray() : withRest(sorted, all);
  }

  /** Those that replaced each other in a circle have no head. */
  private static int[] withRest(IntArrayList sorted, int[] versions) {
    int[] some = sorted.toArray();
    Arrays.sort(some);
    IntStream.of(versions)
        .filter(version -> Arrays.binarySearch(some, version) < 0)
        .forEach(sorted::add);
    return sorted.toArray();
  }
}
