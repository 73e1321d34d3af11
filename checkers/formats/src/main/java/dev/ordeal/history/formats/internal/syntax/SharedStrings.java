package dev.ordeal.history.formats.internal.syntax;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A cache of recurring ASCII strings. This class is mutable. */
final class SharedStrings {
  /** The hash of a string is the number whose digits to this base are its bytes. */
  static final int BASE = 131;

  /** This many digits fit into a long, so equal hashes and prefixes imply equal last bytes. */
  private static final int EXACT = 9;

  private final @Nullable String[] strings;
  private final long[] hashes;

  SharedStrings(int powerOfTwo) {
    strings = new String[powerOfTwo];
    hashes = new long[powerOfTwo];
  }

  String get(byte[] bytes, int from, int to, long hash) {
    int place = (int) (hash ^ hash >>> 12) & (strings.length - 1);
    String known = strings[place];
    if (known != null && hashes[place] == hash && known.length() == to - from) {
      int at = from;
      while (at < to - EXACT && known.charAt(at - from) == bytes[at]) {
        at++;
      }
      if (at >= to - EXACT) {
        return known;
      }
    }
    hashes[place] = hash;
    return strings[place] = new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
  }
}
