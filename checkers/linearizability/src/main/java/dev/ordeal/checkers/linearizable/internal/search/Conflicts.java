package dev.ordeal.checkers.linearizable.internal.search;

/**
 * The conflicts of a {@link Schedule}, as a mutable bit set that knows the range of its members.
 * They lie close together, and a {@code BitSet} would scan the whole history before them.
 */
final class Conflicts {
  private final long[] words;

  /** The first and the last word that is not 0. The first is the greater if there is none. */
  private int low = Integer.MAX_VALUE;

  private int high = -1;

  Conflicts(int operations) {
    words = new long[operations / Long.SIZE + 1];
  }

  boolean contains(int operation) {
    return (words[operation >> 6] & 1L << operation) != 0;
  }

  void flip(int operation) {
    int word = operation >> 6;
    words[word] ^= 1L << operation;
    boolean wasEmpty = low > high;
    low = wasEmpty ? word : Math.min(low, word);
    high = wasEmpty ? word : Math.max(high, word);
    while (low <= high && words[low] == 0) {
      low++;
    }
    while (low <= high && words[high] == 0) {
      high--;
    }
  }

  /** Returns the first member from the given operation on, or -1. */
  int from(int operation) {
    for (int word = Math.max(low, operation >> 6); word <= high; word++) {
      long bits = word == operation >> 6 ? words[word] & -1L << operation : words[word];
      if (bits != 0) {
        return (word << 6) + Long.numberOfTrailingZeros(bits);
      }
    }
    return -1;
  }
}
