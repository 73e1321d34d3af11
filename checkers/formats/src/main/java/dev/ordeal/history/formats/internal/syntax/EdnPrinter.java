package dev.ordeal.history.formats.internal.syntax;

import dev.ordeal.history.internal.Notation;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Prints plain data as EDN that {@link EdnReader} parses to an equal value. */
public final class EdnPrinter {
  private static final int SHOWN_CHARS = 60;

  private static final Pattern KEYWORD = Pattern.compile("[A-Za-z][A-Za-z0-9_.?!*+-]*");

  private EdnPrinter() {}

  /** Returns a plain value as EDN. */
  public static String text(@Nullable Object value) {
    var out = new StringBuilder();
    value(out, value);
    return out.toString();
  }

  /** Prints a name as a keyword if possible, and otherwise as a string. Both parse to the name. */
  static void name(StringBuilder out, String name) {
    if (KEYWORD.matcher(name).matches()) {
      out.append(':').append(name);
    } else {
      Notation.quote(out, name);
    }
  }

  public static void value(StringBuilder out, @Nullable Object value) {
    if (value == null) {
      out.append("nil");
    } else if (value instanceof String text) {
      Notation.quote(out, text);
    } else if (value instanceof Map<?, ?> map) {
      String between = "{";
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        name(out.append(between), (String) entry.getKey());
        value(out.append(' '), entry.getValue());
        between = ", ";
      }
      out.append(map.isEmpty() ? "{}" : "}");
    } else if (value instanceof List<?> items) {
      boolean transaction = isTransaction(items);
      String between = "[";
      for (Object item : items) {
        out.append(between);
        if (transaction) {
          microOp(out, (List<?>) item);
        } else {
          value(out, item);
        }
        between = " ";
      }
      out.append(items.isEmpty() ? "[]" : "]");
    } else {
      out.append(value);
    }
  }

  /**
   * Returns whether a list is a transaction in Elle's format: triples of function, key and value.
   */
  private static boolean isTransaction(List<?> items) {
    return items.stream()
        .allMatch(item ->
            item instanceof List<?> triple
                && triple.size() == 3
                && triple.get(0) instanceof String f
                && KEYWORD.matcher(f).matches());
  }

  private static void microOp(StringBuilder out, List<?> triple) {
    name(out.append('['), (String) triple.get(0));
    value(out.append(' '), triple.get(1));
    value(out.append(' '), triple.get(2));
    out.append(']');
  }

  /** Returns a value for a message, truncated because imported values can be long. */
  public static String shown(@Nullable Object form) {
    String text =
        form instanceof String string
            ? string.replace("\n", "\\n").replace("\r", "\\r")
            : text(form);
    return text.length() <= SHOWN_CHARS ? text : text.substring(0, SHOWN_CHARS) + "...";
  }
}
