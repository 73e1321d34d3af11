package dev.ordeal.results.report.internal;

import dev.ordeal.history.internal.Notation;
import dev.ordeal.results.internal.secrets.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Formats the values of operations in the text notation of histories. A long value is shortened to
 * fit on a line, and shows how many elements were omitted.
 */
public final class ValueText {
  private static final int HEAD = 8;
  private static final int TAIL = 2;
  private static final int STRING = 60;
  private static final int NESTING = 6;

  /** A longer line is treated as a data dump and loses its middle. */
  private static final int EXPLANATION = 2_000;

  private static final int END_OF_DUMP = 150;

  /** Lists of up to this many elements are never shortened. */
  private static final int FEW = 4;

  /** A shorter string is not cut, because the truncation mark would be longer than the string. */
  private static final int LEAST_STRING = 15;

  /**
   * The lowest level of detail: only named elements, and only the nested lists that contain one.
   */
  private static final int BARE = -1;

  private final int head;
  private final int string;
  private final Set<String> names;

  private ValueText(int head, int string, Set<String> names) {
    this.head = head;
    this.string = string;
    this.names = names;
  }

  /** Formats a plain value. A top-level map is shown without braces. */
  public static String of(@Nullable Object value, int width) {
    return of(value, Set.of(), width);
  }

  /** Formats a plain value. List elements that match one of the names are omitted last. */
  public static String of(@Nullable Object value, Set<String> names, int width) {
    if (value == null) {
      return "";
    }
    // A list of scalars loses whole elements, because a part of an id is misleading.
    boolean isFlat =
        value instanceof List<?> list
            && list.size() > FEW
            && list.stream().noneMatch(one -> one instanceof List || one instanceof Map);
    int least = isNamed(value, names, 1) ? BARE : isFlat ? 0 : 1;
    for (ValueText detail = new ValueText(HEAD, STRING, names); ; detail = detail.coarser()) {
      boolean bare = value instanceof Map<?, ?> map && !map.isEmpty();
      String text = bare ? detail.entries((Map<?, ?>) value, 1) : detail.any(value, 1);
      if (text.length() <= width || detail.head <= least) {
        return cut(text, width);
      }
    }
  }

  /** Returns the error of an operation in full, as the notation has it. */
  public static String error(Object error) {
    if (error instanceof String text) {
      return escape(Notation.value(explanation(text)), Integer.MAX_VALUE);
    }
    var whole = new ValueText(HEAD * HEAD, EXPLANATION, Set.of());
    return explanation(
        error instanceof Map<?, ?> map && !map.isEmpty()
            ? whole.entries(map, 1)
            : whole.any(error, 1));
  }

  /** Returns a line that explains a failure: all of it, or both ends if it is a dump. */
  public static String explanation(String text) {
    String line = Secrets.redact(text);
    return line.length() <= EXPLANATION
        ? line
        : "%s... (%d chars) ...%s"
            .formatted(
                line.substring(0, END_OF_DUMP),
                line.length(),
                line.substring(line.length() - END_OF_DUMP));
  }

  private ValueText coarser() {
    return new ValueText(head == 0 ? BARE : head / 2, Math.max(LEAST_STRING, string / 2), names);
  }

  /** Returns whether the value, or an element of it, matches one of the names. */
  private static boolean isNamed(@Nullable Object value, Set<String> names, int depth) {
    if (names.isEmpty()) {
      return false;
    }
    if (value instanceof List<?> list) {
      return depth <= NESTING && list.stream().anyMatch(one -> isNamed(one, names, depth + 1));
    }
    return value != null && names.contains(String.valueOf(value));
  }

  /**
   * Escapes untrusted text so that it cannot break the line or control a terminal, and truncates it
   * to {@code width} characters.
   */
  public static String escape(String text, int width) {
    if (isPlain(text)) {
      return cut(text, width);
    }
    var safe = new StringBuilder();
    for (int i = 0; i < text.length() && safe.length() <= width; ) {
      int point = text.codePointAt(i);
      i += Character.charCount(point);
      if (isVisible(point)) {
        safe.appendCodePoint(point);
      } else {
        safe.append(escaped(point));
      }
    }
    return cut(safe.toString(), width, text.length());
  }

  /** Removes credentials from a message or a log line, and {@linkplain #escape escapes} it. */
  public static String message(String text, int width) {
    return escape(Secrets.redact(text), width);
  }

  /** The fast path: most texts are printable ASCII, and a report contains very many. */
  private static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
        return false;
      }
    }
    return true;
  }

  private static boolean isVisible(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.PRIVATE_USE,
          Character.UNASSIGNED,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          false;
      default -> true;
    };
  }

  private static String escaped(int point) {
    return switch (point) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> String.format(Locale.ROOT, point > 0xffff ? "\\u{%x}" : "\\u%04x", point);
    };
  }

  /** Truncates a text to {@code width} characters, and marks the cut with the original length. */
  public static String cut(String text, int width) {
    return cut(text, width, text.length());
  }

  private static String cut(String text, int width, int length) {
    if (text.length() <= width) {
      return text;
    }
    String mark = "... (" + length + " chars)";
    int end = Math.max(0, width - mark.length());
    if (end > 0 && Character.isHighSurrogate(text.charAt(end - 1))) {
      end--;
    }
    return text.substring(0, end) + mark;
  }

  private String any(@Nullable Object value, int depth) {
    if (value instanceof Map<?, ?> map) {
      return map.isEmpty() ? "{}" : "{" + (depth > NESTING ? "..." : entries(map, depth)) + "}";
    }
    if (value instanceof List<?> list) {
      return list.isEmpty() ? "[]" : "[" + (depth > NESTING ? "..." : items(list, depth)) + "]";
    }
    if (value instanceof String text) {
      if (isShortWord(text)) {
        return text;
      }
      return escape(Notation.value(cut(text, string)), 3 * string);
    }
    return value == null ? "nil" : value.toString();
  }

  /** The fast path for short words, such as most keys, that the notation does not quote. */
  private static boolean isShortWord(String text) {
    boolean isShort = !text.isEmpty() && text.length() < LEAST_STRING;
    for (int i = 0; isShort && i < text.length(); i++) {
      char c = text.charAt(i);
      isShort = c >= 'a' && c <= 'z' || i > 0 && c >= '0' && c <= '9';
    }
    return isShort && !text.equals("nil") && !text.equals("true") && !text.equals("false");
  }

  private String items(List<?> list, int depth) {
    int tail = head <= 0 ? 0 : TAIL;
    boolean elided = list.size() > Math.max(FEW, head + tail + 1);
    if (head == BARE) {
      elided |= list.stream().allMatch(List.class::isInstance) && isNamed(list, names, depth);
    }
    if (!elided && names.isEmpty()) {
      return whole(list, depth);
    }
    var texts = new ArrayList<String>();
    int left = 0;
    for (int i = 0; i < list.size(); i++) {
      boolean isShown = !elided || i < head || i >= list.size() - tail;
      if (isShown || isNamed(list.get(i), names, depth)) {
        more(texts, left);
        left = 0;
        texts.add(any(list.get(i), depth + 1));
      } else {
        left++;
      }
    }
    more(texts, left);
    return String.join(" ", texts);
  }

  private String whole(List<?> list, int depth) {
    var text = new StringBuilder();
    for (Object one : list) {
      text.append(text.isEmpty() ? "" : " ").append(any(one, depth + 1));
    }
    return text.toString();
  }

  private void more(List<String> texts, int left) {
    if (left > 0) {
      texts.add("... " + left + (head == BARE ? " more" : " more ..."));
    }
  }

  private String entries(Map<?, ?> map, int depth) {
    var texts = new ArrayList<String>();
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      if (texts.size() == head) {
        texts.add("... " + (map.size() - head) + " more ...");
        break;
      }
      texts.add(any(entry.getKey(), depth + 1) + " " + any(entry.getValue(), depth + 1));
    }
    return String.join(" ", texts);
  }
}
