package dev.ordeal.checkers.actions.internal.shared;

import java.util.Locale;

/** The guarantee that applies to the results of an observer. */
public enum Rule {
  EXACTLY_ONCE,
  AT_LEAST_ONCE,
  AT_MOST_ONCE,
  /** Each id cancels one occurrence of that id in another effect. */
  COMPENSATION,
  ALWAYS,
  EVENTUALLY;

  /** Returns the name in a history, such as {@code exactly-once}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns whether every acknowledged action must have this effect. */
  public boolean isRequired() {
    return this == EXACTLY_ONCE || this == AT_LEAST_ONCE;
  }

  /** Returns whether the observer returns offending items, rather than ids. */
  public boolean isInvariant() {
    return this == ALWAYS || this == EVENTUALLY;
  }
}
