package dev.ordeal.results.internal.secrets;

import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The credentials that this JVM has given to nodes or has sent to them. A search takes the same
 * time however many there are, because a load may send a new token with each request.
 */
final class KnownSecrets {
  /** A shorter value is too likely to occur with another meaning. */
  static final int SHORTEST = 6;

  private static final int FILTER_BITS = 20;
  private static final long LAST_CHARACTERS = (1L << Byte.SIZE * SHORTEST) - 1;

  /** By their last characters, because tokens often begin alike. */
  private static final Map<Long, Set<String>> BY_ENDING = new ConcurrentHashMap<>();

  /** Has the hash of each ending, so that most positions of a text need no lookup. */
  private static final boolean[] FILTER = new boolean[1 << FILTER_BITS];

  private static volatile int count;
  private static volatile int longest;

  private KnownSecrets() {}

  /** Adds a value, as text and as the characters of its UTF-8 bytes. */
  static synchronized void add(String secret) {
    byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
    for (String form : List.of(secret, new String(bytes, StandardCharsets.ISO_8859_1))) {
      long ending = form.chars().asLongStream().reduce(0, KnownSecrets::shifted);
      if (form.length() >= SHORTEST
          && BY_ENDING.computeIfAbsent(ending, _ -> ConcurrentHashMap.newKeySet()).add(form)) {
        FILTER[hash(ending)] = true;
        longest = Math.max(longest, form.length());
        count = count + 1;
      }
    }
  }

  /** Returns a number that grows with each new value. */
  static int count() {
    return count;
  }

  static int longest() {
    return longest;
  }

  /** Returns the positions that the values occupy in a text. */
  static BitSet positionsIn(String text) {
    var positions = new BitSet();
    long ending = 0;
    int length = count == 0 ? 0 : text.length();
    for (int end = 1; end <= length; end++) {
      ending = shifted(ending, text.charAt(end - 1));
      if (FILTER[hash(ending)]) {
        for (String secret : BY_ENDING.getOrDefault(ending, Set.of())) {
          if (text.startsWith(secret, end - secret.length())) {
            positions.set(end - secret.length(), end);
          }
        }
      }
    }
    return positions;
  }

  private static long shifted(long ending, long next) {
    return (ending << Byte.SIZE | next & 0xFF) & LAST_CHARACTERS;
  }

  private static int hash(long ending) {
    return (int) (ending * 0x9E3779B97F4A7C15L >>> Long.SIZE - FILTER_BITS);
  }
}
