package dev.ordeal.checkers.vocabulary;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Common synonyms for the function names of the built-in models. They are used only for hints in
 * error messages, and never affect a verdict.
 */
final class Synonyms {
  /** In each group, the models' names for a function come before the colon. */
  private static final List<String> GROUPS =
      List.of(
          "read get: read get r fetch load query select find lookup value smembers members",
          "write put: write set put w store save update upsert assign",
          "cas: compareandset compareandswap compareexchange testandset cmpxchg",
          "acquire: lock trylock take enter obtain",
          "release: unlock free exit leave",
          "enqueue push insert: enqueue enq offer add push put send publish produce insert",
          "dequeue pop poll: dequeue deq poll pop take receive consume remove extractmin deletemin",
          "add: insert put append broadcast write sadd",
          "append: add push send log",
          "increment: inc incr incrby add up plus hit",
          "decrement: dec decr decrby subtract sub down minus",
          "generate: next nextid id new create allocate",
          "txn: transaction tx transact multi",
          "transfer: move pay send",
          "contains: has exists member ismember",
          // A deletion writes nil.
          "write put: delete del remove");

  /** A name with such a word does more than its other words say. */
  private static final List<String> CONDITIONS =
      List.of("if", "and", "or", "unless", "cond", "conditional", "nx", "cas");

  private Synonyms() {}

  /** Returns the known function that {@code f} probably means. */
  static Optional<String> of(String f, Collection<String> known) {
    var words =
        List.of(
            f.replaceAll("([a-z])([A-Z])", "$1 $2")
                .toLowerCase(Locale.ROOT)
                .split("[^\\p{L}\\p{N}]+"));
    var ofWords = words.stream().flatMap(word -> exact(word, known).stream()).distinct().toList();
    return exact(plain(f), known)
        .or(
            () ->
                ofWords.stream()
                    .filter(
                        any ->
                            ofWords.size() == 1
                                && words.size() == 2
                                && Collections.disjoint(words, CONDITIONS))
                    .findFirst());
  }

  private static Optional<String> exact(String f, Collection<String> known) {
    return known.stream()
        .filter(word -> plain(word).equals(f))
        .findFirst()
        .or(
            () ->
                GROUPS.stream()
                    .map(group -> group.split(":", -1))
                    .filter(group -> has(group[1], f))
                    .flatMap(group -> known.stream().filter(word -> has(group[0], word)))
                    .findFirst());
  }

  private static boolean has(String words, String word) {
    return List.of(words.strip().split(" ")).contains(word);
  }

  /**
   * Removes case and punctuation, which differ between languages, as in {@code compare-and-set!}.
   */
  private static String plain(String f) {
    return f.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
  }
}
