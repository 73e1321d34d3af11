package dev.ordeal.checkers.actions.internal.shared;

import dev.ordeal.history.Notation;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the results of observers. */
public final class ObservedIds {
  /** The limit for the offending items of one result. More would only enlarge the history. */
  public static final int MOST_ITEMS = 1_000;

  private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}(\\.0*)?");
  private static final int SHOWN = 3;
  private static final int WIDTH = 160;

  private ObservedIds() {}

  /** Returns an id as a {@code Long} if it is an integer in any form, and otherwise as text. */
  public static Object normalized(@Nullable Object id) {
    if (id instanceof Long) {
      return id;
    }
    String text =
        id instanceof Double real && Double.isFinite(real)
            ? BigDecimal.valueOf(real).toPlainString()
            : id instanceof BigDecimal decimal ? decimal.toPlainString() : String.valueOf(id);
    return INTEGER.matcher(text.strip()).matches()
        ? (Object) new BigDecimal(text.strip()).longValue()
        : text;
  }

  /** Returns the items of a result. */
  public static List<?> items(@Nullable Object result) {
    return result instanceof List<?> all ? all : List.of();
  }

  /** Returns how often each id occurs in a result. */
  public static Map<Object, Integer> counts(@Nullable Object result) {
    var counts = new LinkedHashMap<Object, Integer>();
    items(result).forEach(id -> counts.merge(normalized(id), 1, Integer::sum));
    return counts;
  }

  /** Returns the first few items as text. */
  public static String excerpt(List<?> items) {
    String text = Notation.value(items.subList(0, Math.min(SHOWN, items.size())));
    return (text.length() <= WIDTH ? text : text.substring(0, WIDTH) + "...")
        + (items.size() > SHOWN ? " and " + (items.size() - SHOWN) + " more" : "");
  }
}
