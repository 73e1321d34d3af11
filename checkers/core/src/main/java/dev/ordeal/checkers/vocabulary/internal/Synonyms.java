package dev.ordeal.checkers.vocabulary.internal;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Common synonyms for the function names of the built-in models. They are used only for hints in
 * error messages, and never affect a verdict.
 */
public final class Synonyms {
  /** In each group, the models' names for a function come before the colon. */
  private static final List<Group> GROUPS =
      Stream.of(
              "read get: read get r fetch load query select find lookup value smembers members",
              "write put: write set put w store save update upsert assign",
              "cas: compareandset compareandswap compareexchange testandset cmpxchg",
              "acquire: lock trylock take enter obtain",
              "release: unlock free exit leave",
              "enqueue push insert: enqueue enq offer add push put send publish produce insert",
              "dequeue pop poll: dequeue deq poll pop take receive consume remove extractmin"
                  + " deletemin",
              "add: insert put append broadcast write sadd",
              "append: add push send log",
              "increment: inc incr incrby add up plus hit",
              "decrement: dec decr decrby subtract sub down minus",
              "generate: next nextid id new create allocate",
              "txn: transaction tx transact multi",
              "transfer: move pay send",
              "contains: has exists member ismember",
              // A deletion writes nil.
              "write put: delete del remove")
          .map(group -> group.split(": ", -1))
          .map(sides -> new Group(List.of(sides[0].split(" ")), List.of(sides[1].split(" "))))
          .toList();

  /** A name with such a word does more than its other words say. */
  private static final List<String> CONDITIONS =
      List.of("if", "and", "or", "unless", "cond", "conditional", "nx", "cas");

  private record Group(List<String> names, List<String> synonyms) {}

  private Synonyms() {}

  /** Returns the known function that {@code f} probably means. */
  public static Optional<String> of(String f, Collection<String> known) {
    var words =
        List.of(
            f.replaceAll("([a-z])([A-Z])", "$1 $2")
                .toLowerCase(Locale.ROOT)
                .split("[^\\p{L}\\p{N}]+"));
    var ofWords = words.stream().flatMap(word -> exact(word, known).stream()).distinct().toList();
    return exact(plain(f), known)
        .or(() ->
            ofWords.stream()
                .filter(any ->
                    ofWords.size() == 1
                        && words.size() == 2
                        && Collections.disjoint(words, CONDITIONS))
                .findFirst());
  }

  private static Optional<String> exact(String f, Collection<String> known) {
    return known.stream()
        .filter(word -> plain(word).equals(f))
        .findFirst()
        .or(() ->
            GROUPS.stream()
                .filter(group -> group.synonyms().contains(f))
                .flatMap(group -> known.stream().filter(group.names()::contains))
                .findFirst());
  }

  /**
   * Removes case and punctuation, which differ between languages, as in {@code compare-and-set!}.
   */
  private static String plain(String f) {
    return f.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
  }
}
