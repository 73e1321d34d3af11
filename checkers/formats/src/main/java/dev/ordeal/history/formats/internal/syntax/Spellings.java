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
  private @Nullable Spellings<T> successor;
  private @Nullable Spellings<T> alternative;

  Spellings(byte... bytes) {
    this.bytes = bytes;
  }

  /** Returns the longest successor with which a range of a text begins, or null. */
  @Nullable Spellings<T> find(byte[] text, int from, int to) {
    for (Spellings<T> next = successor; next != null; next = next.alternative) {
      byte[] expected = next.bytes;
      for (int i = expected.length - 1; from + i < to && text[from + i] == expected[i]; i--) {
        if (i == 0) {
          return next;
        }
      }
    }
    return null;
  }

  /** Returns the successor with a spelling. Beyond the limit, a new one is not attached. */
  Spellings<T> followedBy(byte[] spelling) {
    Spellings<T> longer = null;
    int count = 0;
    for (Spellings<T> next = successor; next != null; next = next.alternative, count++) {
      if (Arrays.equals(next.bytes, spelling)) {
        return next;
      }
      longer = next.bytes.length > spelling.length ? next : longer;
    }
    var added = new Spellings<T>(spelling);
    added.alternative = longer == null ? successor : longer.alternative;
    if (count < MOST_SUCCESSORS && longer == null) {
      successor = added;
    } else if (count < MOST_SUCCESSORS && longer != null) {
      longer.alternative = added;
    }
    return added;
  }
}
