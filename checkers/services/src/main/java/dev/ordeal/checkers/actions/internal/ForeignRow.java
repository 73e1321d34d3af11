package dev.ordeal.checkers.actions.internal;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A row of an effect that belongs to no action.
 *
 * @param key its first column, which tells it from other rows
 * @param id the column that would name its action: the second of an identity, or else the first
 * @param action the action whose id is a part of that text, as in {@code 1003-retry}
 */
public record ForeignRow(String key, String id, RowKind form, Optional<Object> action) {
  /** Returns the form of an id that contains an action's, with the position of the latter. */
  public Optional<String> template() {
    return action.map(one -> RowKind.of("", id.replace(one.toString(), "${id}")).text());
  }

  /** Returns the row as an observer returned it. */
  public @Nullable Object shown() {
    Object text = id.equals(RowKind.NO_ID) ? null : ObservedIds.normalized(id);
    return key.equals(id) ? text : Arrays.asList(ObservedIds.normalized(key), text);
  }
}
