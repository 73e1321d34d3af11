package dev.ordeal.checkers.actions.internal;

import dev.ordeal.checkers.internal.events.BackgroundRows;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the ids of similar rows have in common.
 *
 * @param text a text without its numbers; empty for all rows of the type
 */
public record RowKind(String observer, Type type, String text) {
  private static final Pattern NUMBERED_WORD =
      Pattern.compile("[\\p{XDigit}-]{32,}|\\p{Alnum}*\\d\\p{Alnum}*");

  /** The type of an id. */
  public enum Type {
    EMPTY,
    NUMBER,
    TEXT
  }

  static RowKind of(Declaration observer, @Nullable Object row) {
    String id = String.valueOf(ObservedRows.cell(row, observer.rule() == Rule.IDENTITY ? 1 : 0));
    if (id.isBlank() || id.equals("null")) {
      return new RowKind(observer.name(), Type.EMPTY, "");
    }
    return ObservedRows.number(id).isPresent()
        ? new RowKind(observer.name(), Type.NUMBER, "")
        : new RowKind(observer.name(), Type.TEXT, NUMBERED_WORD.matcher(id).replaceAll("#"));
  }

  /** Returns the kind of all rows of this observer and type. */
  public RowKind general() {
    return new RowKind(observer, type, "");
  }

  /** Returns the stored form, such as {@code notes: text like Digest #}. */
  public String name() {
    return observer
        + ": "
        + type.name().toLowerCase(Locale.ROOT)
        + (text.isEmpty() ? "" : " like " + text);
  }

  /** Returns whether a system is known to write any number of these rows by itself. */
  public boolean isUnlimitedIn(Map<String, BackgroundRows> background) {
    return Stream.of(this, general())
        .anyMatch(kind -> BackgroundRows.ANY.equals(background.get(kind.name())));
  }

  /** Returns how many of some rows have this observer and type. */
  public long countIn(Map<RowKind, Long> rows) {
    return rows.entrySet().stream()
        .filter(one -> one.getKey().general().equals(general()))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }
}
