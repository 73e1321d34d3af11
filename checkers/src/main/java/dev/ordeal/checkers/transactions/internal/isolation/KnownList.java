package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.history.PlainData;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** The longest list that was read of a key, which tells the order of its elements. */
final class KnownList {

  /** How a list goes with what is known. */
  enum Fit {
    /** One begins with the other. */
    ALIKE,
    /** Neither begins with the other. */
    OTHER,
    /** An element is in it twice. */
    REPEATING
  }

  private final VersionTable table;
  private final int key;
  private final IntArrayList versions = new IntArrayList();
  private final BitSet listed;
  private List<?> longest = List.of();
  private int longestReader = -1;

  /**
   * A list that nobody read yet.
   *
   * @param listed the versions that are in any list
   */
  KnownList(VersionTable table, int key, BitSet listed) {
    this.table = table;
    this.key = key;
    this.listed = listed;
  }

  /** Somebody read this list. */
  Fit read(List<?> list, int place) {
    if (list.size() <= longest.size()) {
      return PlainData.behind(longest, list).isPresent() ? Fit.ALIKE : Fit.OTHER;
    }
    Optional<List<?>> fresh = PlainData.behind(list, longest);
    if (fresh.isEmpty()) {
      return Fit.OTHER;
    }
    for (Object element : fresh.get()) {
      int version = table.number(key, element);
      if (listed.get(version)) {
        longest = list.subList(0, versions.size());
        return Fit.REPEATING;
      }
      listed.set(version);
      versions.add(version);
      longestReader = place;
    }
    longest = list;
    return Fit.ALIKE;
  }

  /** The version that the element at a place made. */
  int version(int at) {
    return versions.get(at);
  }

  int[] versions() {
    return versions.toArray();
  }

  /** Where the one who read it begins in the history; -1 if it is empty. */
  int longestReader() {
    return longestReader;
  }
}
