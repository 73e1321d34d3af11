package dev.ordeal.history.formats.internal;

import java.util.Locale;
import java.util.Optional;

/**
 * What a model or checker expects of the functions of a history. An import uses it to tell
 * arguments from results.
 */
@FunctionalInterface
public interface Signatures {
  /** The signatures of no particular model: each function has the role of its own name. */
  Signatures NONE = f -> Optional.empty();

  /** What a function does with its argument and its result. */
  enum Role {
    /** Takes no argument besides a key, and returns data. */
    READ,
    /** Replaces the value of a register by its argument. */
    WRITE,
    /** Replaces the value of a register if it is the expected one. */
    COMPARE,
    /** Acquires or releases a lock, which may be denied. */
    LOCK,
    /** Adds to a counter. */
    INCREMENT,
    OTHER;

    /** Returns the role of the function that the models have under this name. */
    public static Role of(String name) {
      return switch (name) {
        case "read", "get" -> READ;
        case "write", "put" -> WRITE;
        case "cas" -> COMPARE;
        case "acquire", "release" -> LOCK;
        case "increment" -> INCREMENT;
        default -> OTHER;
      };
    }

    public boolean isConditional() {
      return this == COMPARE || this == LOCK;
    }
  }

  /**
   * The signature of one function.
   *
   * @param name the model's name for it
   * @param isSynonym whether the history's name is only a synonym, which needs to be renamed
   */
  record Signature(String name, Role role, boolean isSynonym) {}

  /** Returns the signature of a function that a history has under this name, if it is known. */
  Optional<Signature> of(String f);

  /** Returns the name that the user has given to a function of a history, or else its own. */
  default String renamed(String f) {
    return f;
  }

  /** Returns whether every operation must have a key. */
  default boolean requireKeys() {
    return false;
  }

  /** Returns the role of a function that a history has under this name. */
  default Role role(String f) {
    return of(f).map(Signature::role).orElseGet(() -> Role.of(f.toLowerCase(Locale.ROOT)));
  }
}
