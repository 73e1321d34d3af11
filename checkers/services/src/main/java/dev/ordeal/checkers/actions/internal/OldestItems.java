package dev.ordeal.checkers.actions.internal;

import java.util.HashSet;
import java.util.Set;

/**
 * The items that have violated an eventual invariant for the longest time. While they become fewer,
 * a backlog is being worked off, even if new items keep its size constant.
 */
public record OldestItems(Set<Object> items) {
  /** The state before the first result. */
  public static final OldestItems NONE = new OldestItems(Set.of());

  /** Returns those that a later result still has, or else all the items of that result. */
  public OldestItems after(Set<Object> offending) {
    var left = new HashSet<>(items);
    left.retainAll(offending);
    return new OldestItems(left.isEmpty() ? offending : left);
  }

  /** Returns whether a later result lacks any of them. */
  public boolean shrinkIn(Set<Object> offending) {
    return !offending.containsAll(items);
  }
}
