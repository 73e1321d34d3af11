package dev.ordeal.history.formats.internal.syntax;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A node in a trie of the byte sequences that earlier records had between their values. Comparing
 * bytes is much faster than parsing them. This class is mutable.
 */
final class Spellings<T> {
  private static final int MOST_SUCCESSORS = 16;

  final byte[] bytes;
  @Nullable T meaning;

  @SuppressWarnings("unchecked") // The array is empty.
  private Spellings<T>[] successors = (Spellings<T>[]) new Spellings<?>[0];

  Spellings(byte... bytes) {
    this.bytes = bytes;
  }

  /** Returns the longest successor with which a range of a text begins, or null. */
  @Nullable Spellings<T> find(byte[] text, int from, int to) {
    for (Spellings<T> next : successors) {
      int end = from + next.bytes.length;
      if (end <= to && Arrays.equals(text, from, end, next.bytes, 0, end - from)) {
        return next;
      }
    }
    return null;
  }

  /** Returns the successor with a spelling. Beyond the limit, a new one is not attached. */
  Spellings<T> followedBy(byte[] spelling) {
    for (Spellings<T> next : successors) {
      if (Arrays.equals(next.bytes, spelling)) {
        return next;
      }
    }
    var added = new Spellings<T>(spelling);
    if (successors.length < MOST_SUCCESSORS) {
      successors = Arrays.copyOf(successors, successors.length + 1);
      successors[successors.length - 1] = added;
      Arrays.sort(successors, (one, other) -> other.bytes.length - one.bytes.length);
    }
    return added;
  }
}
