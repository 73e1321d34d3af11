package dev.ordeal.checkers.vocabulary;

import org.jspecify.annotations.Nullable;

/** The result of interpreting a value with a {@link Shape}. */
public sealed interface Form {
  /** The value is in canonical form, and so is every value with the same structure. */
  Form PLAIN = new Plain(true);

  /** The value is in canonical form, but another one with the same structure may not be. */
  Form THIS = new Plain(false);

  /** The value cannot be interpreted. */
  Form UNREADABLE = new Unreadable("");

  /**
   * Returns the result for a value that is unambiguous, and whose canonical form is {@code plain}.
   */
  static Form meaning(@Nullable Object plain) {
    return new Meaning(plain);
  }

  /** Returns the result for a value that cannot be interpreted, with a hint on how to fix it. */
  static Form unreadable(String cure) {
    return new Unreadable(cure);
  }

  /** The type of {@link #PLAIN} and {@link #THIS}. */
  record Plain(boolean isAnySuch) implements Form {}

  /** The result of {@link #meaning}: the canonical form of a value. */
  record Meaning(@Nullable Object plain) implements Form {}

  /** The result of {@link #unreadable}. The hint {@code cure} may be empty. */
  record Unreadable(String cure) implements Form {}
}
