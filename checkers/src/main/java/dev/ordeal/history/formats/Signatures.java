package dev.ordeal.history.formats;

import java.util.Locale;
import java.util.Optional;

/**
 * What a model or checker expects of the functions of a history. An import uses it to tell
 * arguments from results. {@code Vocabulary.signatures()} returns those of a checker.
 */
@FunctionalInterface
public interface Signatures {
  /** The signatures of no particular model, with which only {@code read} and {@code get} read. */
  Signatures NONE = f -> Optional.empty();

  /**
   * The signature of one function.
   *
   * @param name the model's name for it
   * @param isRead whether it takes no argument besides a key, and returns data
   * @param isGuess whether the history's name is only a synonym, which needs to be renamed
   */
  record Signature(String name, boolean isRead, boolean isGuess) {}

  /** Returns the signature of a function that a history has under this name, if it is known. */
  Optional<Signature> of(String f);

  /** Returns the model's name for a function, or else its own in lower case. */
  default String name(String f) {
    return of(f).map(Signature::name).orElseGet(() -> f.toLowerCase(Locale.ROOT));
  }

  /** Returns whether a function takes no argument besides a key, and returns data. */
  default boolean isRead(String f) {
    return of(f)
        .map(Signature::isRead)
        .orElseGet(() -> f.equalsIgnoreCase("read") || f.equalsIgnoreCase("get"));
  }

  /** Returns whether a client's session must continue after an indeterminate operation. */
  default boolean hasSessions() {
    return false;
  }

  /**
   * Returns whether the verdict depends on which client ran an operation, as that on a lock may.
   */
  default boolean needsProcesses() {
    return hasSessions();
  }

  /** Returns whether the model has registers whose initial value has not been specified. */
  default boolean lacksInitial() {
    return false;
  }
}
