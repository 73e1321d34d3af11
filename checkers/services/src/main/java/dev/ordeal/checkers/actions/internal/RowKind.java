package dev.ordeal.checkers.actions.internal;

import java.util.regex.Pattern;

/**
 * The form of a row's id, which similar rows have in common.
 *
 * @param text a text in which {@code #} replaces each word with a digit; empty for other types
 */
public record RowKind(String observer, Type type, String text) {
  /** The text of a null id, by which a pattern also matches an empty one. */
  static final String NO_ID = "null";

  private static final Pattern NUMBERED_WORD =
      Pattern.compile("[\\p{XDigit}-]{32,}|\\p{Alnum}*\\d\\p{Alnum}*");

  /** The type of an id. */
  public enum Type {
    EMPTY,
    NUMBER,
    TEXT
  }

  /** Returns the form of an id. */
  public static RowKind of(String observer, String id) {
    if (id.isBlank() || id.equals(NO_ID)) {
      return new RowKind(observer, Type.EMPTY, "");
    }
    return ObservedRows.number(id).isPresent()
        ? new RowKind(observer, Type.NUMBER, "")
        : new RowKind(observer, Type.TEXT, NUMBERED_WORD.matcher(id).replaceAll("#"));
  }

  /** Returns a pattern for {@code otherWriters} that matches the ids of this form. */
  public String pattern() {
    return switch (type) {
      case EMPTY -> NO_ID;
      case NUMBER -> "*";
      case TEXT -> text.replace('#', '*');
    };
  }
}
