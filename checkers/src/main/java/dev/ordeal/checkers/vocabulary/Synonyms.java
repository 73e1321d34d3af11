package dev.ordeal.checkers.vocabulary;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Common synonyms for the function names of the built-in models. They are used only for hints in
 * error messages, and never affect a verdict.
 */
final class Synonyms {
  private static final List<Set<String>> SAME =
      List.of(
          Set.of("read", "get", "r", "fetch", "load", "query", "select", "find", "lookup", "value"),
          Set.of("write", "set", "put", "w", "store", "save", "update", "upsert", "assign"),
          Set.of("cas", "compareandset", "compareandswap", "compareexchange", "testandset", "swap"),
          Set.of("acquire", "lock", "trylock", "take", "enter", "obtain"),
          Set.of("release", "unlock", "free", "exit", "leave"),
          Set.of("enqueue", "offer", "add", "push", "put", "send", "publish", "produce", "insert"),
          Set.of("dequeue", "poll", "pop", "take", "receive", "consume", "remove"),
          Set.of("push", "add", "put", "insert", "enqueue"),
          Set.of("pop", "poll", "take", "remove", "dequeue"),
          Set.of("insert", "add", "offer", "push", "put", "enqueue"),
          Set.of("poll", "pop", "take", "remove", "dequeue", "extractmin", "deletemin"),
          Set.of("add", "insert", "put", "append", "broadcast", "write"),
          Set.of("append", "add", "push", "write", "send", "log"),
          Set.of("increment", "inc", "incr", "add", "up", "plus", "hit"),
          Set.of("decrement", "dec", "decr", "subtract", "sub", "down", "minus"),
          Set.of("generate", "next", "nextid", "id", "new", "create", "allocate"),
          Set.of("txn", "transaction", "tx", "transact", "multi"),
          Set.of("transfer", "move", "pay", "send"),
          Set.of("contains", "has", "exists", "member", "ismember"));

  private Synonyms() {}

  /** Returns the known function that {@code f} probably means. */
  static Optional<String> of(String f, Collection<String> known) {
    String plain = plain(f);
    return known.stream()
        .filter(word -> plain(word).equals(plain))
        .findFirst()
        .or(() -> known.stream().filter(word -> isSynonym(plain, plain(word))).findFirst())
        .or(() -> known.stream().filter(word -> isWithin(plain, plain(word))).findFirst());
  }

  /**
   * Removes case and punctuation, which differ between languages, as in {@code compare-and-set!}.
   */
  private static String plain(String f) {
    return f.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
  }

  /** The first name in each set is the one that a model uses. */
  private static boolean isSynonym(String f, String word) {
    return SAME.stream().anyMatch(all -> all.contains(f) && all.contains(word));
  }

  private static boolean isWithin(String f, String word) {
    return word.length() > 2 && f.contains(word);
  }
}
