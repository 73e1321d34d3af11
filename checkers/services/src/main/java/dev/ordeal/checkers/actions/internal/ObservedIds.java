package dev.ordeal.checkers.actions.internal;

import dev.ordeal.history.internal.Notation;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the results of observers. */
public final class ObservedIds {
  /** The limit for the offending items of one result. More would only enlarge the history. */
  public static final int MOST_ITEMS = 1_000;

  /** How many items a message shows. */
  public static final int SHOWN = 3;

  private static final Pattern INTEGER = Pattern.compile("-?\\d{1,19}(\\.0*)?");
  private static final Pattern DIGITS = Pattern.compile("\\d+");
  private static final int WIDTH = 160;

  private ObservedIds() {}

  /** Returns an id as a {@code Long} if it is an integer in any form, and otherwise as text. */
  public static Object normalized(@Nullable Object id) {
    if (id instanceof Long || (id instanceof String name && isName(name))) {
      return id;
    } else if (id instanceof String digits && isSmallNumber(digits)) {
      return Long.parseLong(digits);
    }
    String text =
        id instanceof Double real && Double.isFinite(real)
            ? BigDecimal.valueOf(real).toPlainString()
            : id instanceof BigDecimal decimal ? decimal.toPlainString() : String.valueOf(id);
    if (!INTEGER.matcher(text.strip()).matches()) {
      return text;
    }
    var integer = new BigDecimal(text.strip()).toBigInteger();
    return integer.bitLength() < Long.SIZE ? (Object) integer.longValue() : text;
  }

  /** Most ids are such numbers, and each poll returns them all. */
  private static boolean isSmallNumber(String text) {
    boolean isNumber = !text.isEmpty() && text.length() <= 18;
    for (int at = 0; isNumber && at < text.length(); at++) {
      isNumber = text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }
    return isNumber;
  }

  private static boolean isName(String text) {
    return !text.isEmpty() && Character.isLetter(text.charAt(0));
  }

  /** Returns the numbers in the text of a value, such as {@code customer-100001}. */
  public static Stream<Object> numbersIn(@Nullable Object value) {
    return DIGITS.matcher(String.valueOf(value)).results().map(found -> normalized(found.group()));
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
    String text =
        Notation.value(
            items.stream()
                .limit(SHOWN)
                .map(item -> item instanceof Entities.Unmatched one ? one.id() : item)
                .toList());
    return (text.length() <= WIDTH ? text : text.substring(0, WIDTH) + "...")
        + (items.size() > SHOWN ? " and " + (items.size() - SHOWN) + " more" : "");
  }
}
