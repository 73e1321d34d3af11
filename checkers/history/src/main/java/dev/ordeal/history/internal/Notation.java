package dev.ordeal.history.internal;

import dev.ordeal.history.History;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import dev.ordeal.history.PlainData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Prints and parses Ordeal's compact text notation for histories, which has one op per line.
 *
 * <pre>
 *   # time  process type   f       value           error
 *   4.012s  p3      ok     acquire token 17
 *   4.020s  nemesis invoke pause   n3
 *   5.100s  p4      info   write   token 17 value 3 ! timeout
 * </pre>
 *
 * A value is {@code nil}, a boolean, a number, a bare word, a {@code "quoted string"}, a {@code
 * [list of values]} or a <code>{key value ...}</code> map. A top-level map needs no braces if its
 * keys are bare words, and a top-level nil is omitted. The error follows {@code !}, and a comment
 * follows {@code #}. Times have nanosecond precision. An op without a time is placed one
 * millisecond after the previous op, or at 0 if it is the first.
 */
public final class Notation {
  private static final long SECOND = 1_000_000_000L;

  /** The numbers of decimal places of a time in seconds. */
  private static final int MILLIS = 3;

  private static final int MICROS = 6;
  private static final int NANOS = 9;

  private Notation() {}

  /** Returns one op as a line without its index, such as {@code 4.012s p3 ok acquire token 17}. */
  public static String print(Op op) {
    return seconds(op.time()) + " " + withoutTime(op);
  }

  /** Returns one op as a line without index and time, such as {@code p3 ok acquire token 17}. */
  public static String withoutTime(Op op) {
    var out = new StringBuilder();
    out.append(who(op)).append(' ').append(word(op.type())).append(' ');
    string(out, op.f());
    tail(out, op);
    return out.toString();
  }

  /**
   * Returns a value as it appears in a line, such as {@code token 17}, or an empty string for null.
   *
   * @throws IllegalArgumentException if the value is not {@linkplain PlainData plain data}
   */
  public static String value(@Nullable Object value) {
    var out = new StringBuilder();
    if (value != null) {
      top(out, PlainData.of(value));
    }
    return out.toString();
  }

  /** Returns a history with one op per line, in aligned columns. */
  public static String print(History history) {
    var out = new StringBuilder();
    try {
      print(history, out);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return out.toString();
  }

  /** Writes a history with one op per line, in aligned columns. */
  public static void print(History history, Appendable out) throws IOException {
    printAligned(history, out);
  }

  /** Returns the given ops with one per line, in aligned columns. */
  public static String printAligned(List<Op> ops) {
    var out = new StringBuilder();
    try {
      printAligned(ops, out);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return out.toString();
  }

  private static void printAligned(Iterable<Op> ops, Appendable out) throws IOException {
    int digits = 3;
    int timeWidth = 0;
    int whoWidth = 0;
    int fWidth = 0;
    for (Op op : ops) {
      digits = Math.max(digits, fractionDigits(op.time()));
      whoWidth = Math.max(whoWidth, who(op).length());
      fWidth = Math.max(fWidth, quoted(op.f()).length());
    }
    for (Op op : ops) {
      timeWidth = Math.max(timeWidth, seconds(op.time(), digits).length());
    }
    var line = new StringBuilder();
    for (Op op : ops) {
      line.setLength(0);
      String time = seconds(op.time(), digits);
      line.append(" ".repeat(timeWidth - time.length())).append(time);
      pad(line.append("  "), who(op), whoWidth);
      pad(line.append(' '), word(op.type()), "invoke".length());
      pad(line.append(' '), quoted(op.f()), fWidth);
      tail(line, op);
      line.setLength(lastVisible(line));
      out.append(line.append('\n'));
    }
  }

  /**
   * Parses a history in this notation.
   *
   * @throws MalformedHistoryException if a line cannot be parsed or the history is not well-formed;
   *     the message names the line
   */
  public static History parse(String text) {
    return NotationParser.parse(text);
  }

  /**
   * Parses one line. Returns empty for a blank line or a comment.
   *
   * @param timeIfNone the time to use if the line has none, in nanoseconds
   * @throws MalformedHistoryException if the line cannot be parsed
   */
  public static Optional<Op> parseLine(String line, long timeIfNone) {
    return NotationParser.parseLine(line, timeIfNone);
  }

  /** Formats a time exactly, in seconds with at least three decimals, such as {@code 4.012s}. */
  public static String seconds(long nanoseconds) {
    return seconds(nanoseconds, fractionDigits(nanoseconds));
  }

  /** Formats a time for a message, in seconds truncated to milliseconds, such as {@code 4.012s}. */
  public static String moment(long nanoseconds) {
    return seconds(nanoseconds, MILLIS);
  }

  /**
   * Returns a function that formats nanosecond timestamps as seconds for a message. It prints 3, 6
   * or 9 decimals, choosing the fewest with which the given timestamps can be told apart.
   */
  public static LongFunction<String> apart(LongStream times) {
    long[] all = times.sorted().distinct().toArray();
    int digits = areApart(all, 1_000_000) ? MILLIS : areApart(all, 1_000) ? MICROS : NANOS;
    return time -> seconds(time, digits);
  }

  private static boolean areApart(long[] sorted, long unit) {
    return IntStream.range(1, sorted.length)
        .allMatch(i -> sorted[i] / unit != sorted[i - 1] / unit);
  }

  private static String seconds(long nanoseconds, int digits) {
    if (nanoseconds < 0) {
      return nanoseconds + "ns";
    }
    long fraction = nanoseconds % SECOND;
    String all = Long.toString(SECOND + fraction);
    return nanoseconds / SECOND + "." + all.substring(1, 1 + digits) + "s";
  }

  private static int fractionDigits(long nanoseconds) {
    if (nanoseconds % 1_000_000 == 0) {
      return MILLIS;
    }
    return nanoseconds % 1_000 == 0 ? MICROS : NANOS;
  }

  private static String who(Op op) {
    return op.isNemesis() ? "nemesis" : "p" + op.process();
  }

  private static String word(Op.Type type) {
    return type.name().toLowerCase(Locale.ROOT);
  }

  private static void pad(StringBuilder out, String text, int width) {
    out.append(text).append(" ".repeat(width - text.length()));
  }

  private static int lastVisible(StringBuilder out) {
    int end = out.length();
    while (end > 0 && out.charAt(end - 1) == ' ') {
      end--;
    }
    return end;
  }

  private static void tail(StringBuilder out, Op op) {
    if (op.value() != null) {
      top(out.append(' '), op.value());
    }
    if (op.error() != null) {
      top(out.append(" ! "), op.error());
    }
  }

  private static void top(StringBuilder out, @Nullable Object value) {
    if (value instanceof Map<?, ?> map
        && !map.isEmpty()
        && map.keySet().stream().allMatch(key -> isBareWord((String) key))) {
      entries(out, map);
    } else {
      any(out, value);
    }
  }

  private static void any(StringBuilder out, @Nullable Object value) {
    if (value == null) {
      out.append("nil");
    } else if (value instanceof String string) {
      string(out, string);
    } else if (value instanceof List<?> items) {
      String between = "[";
      for (Object item : items) {
        any(out.append(between), item);
        between = " ";
      }
      out.append(items.isEmpty() ? "[]" : "]");
    } else if (value instanceof Map<?, ?> map) {
      entries(out.append('{'), map);
      out.append('}');
    } else {
      out.append(value);
    }
  }

  private static void entries(StringBuilder out, Map<?, ?> map) {
    String between = "";
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      string(out.append(between), (String) entry.getKey());
      any(out.append(' '), entry.getValue());
      between = " ";
    }
  }

  private static String quoted(String string) {
    var out = new StringBuilder();
    string(out, string);
    return out.toString();
  }

  private static void string(StringBuilder out, String string) {
    if (isBareWord(string)) {
      out.append(string);
    } else {
      quote(out, string);
    }
  }

  /** Appends a string in double quotes and with escapes. The result is also valid EDN. */
  public static void quote(StringBuilder out, String string) {
    out.append('"');
    for (int i = 0; i < string.length(); i++) {
      character(out, string.charAt(i));
    }
    out.append('"');
  }

  private static void character(StringBuilder out, char c) {
    switch (c) {
      case '"', '\\' -> out.append('\\').append(c);
      case '\n' -> out.append("\\n");
      case '\r' -> out.append("\\r");
      case '\t' -> out.append("\\t");
      default -> {
        if (isUnprintable(c)) {
          out.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
        } else {
          out.append(c);
        }
      }
    }
  }

  private static boolean isUnprintable(char c) {
    return Character.isISOControl(c) || c == '\u2028' || c == '\u2029' || c == '\ufeff';
  }

  /**
   * Returns whether a string needs no quotes: a letter followed by letters, digits and some
   * symbols.
   */
  static boolean isBareWord(String string) {
    if (string.isEmpty() || !isLetter(string.charAt(0))) {
      return false;
    }
    for (int i = 1; i < string.length(); i++) {
      if (!isWordCharacter(string.charAt(i))) {
        return false;
      }
    }
    return !string.equals("nil") && !string.equals("true") && !string.equals("false");
  }

  private static boolean isLetter(char c) {
    return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c == '_';
  }

  static boolean isWordCharacter(char c) {
    return isLetter(c) || c >= '0' && c <= '9' || "-+.:/@*%<>=?$&'".indexOf(c) >= 0;
  }
}
