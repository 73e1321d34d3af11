package dev.ordeal.history.formats;

import dev.ordeal.history.Notation;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Prints plain data as EDN that {@link EdnReader} parses to an equal value. */
final class EdnPrinter {
  private static final Pattern KEYWORD = Pattern.compile("[A-Za-z][A-Za-z0-9_.?!*+-]*");

  private EdnPrinter() {}

  /** Returns a plain value as EDN. */
  static String text(@Nullable Object value) {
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

  static void value(StringBuilder out, @Nullable Object value) {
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
        .allMatch(
            item ->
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
}
