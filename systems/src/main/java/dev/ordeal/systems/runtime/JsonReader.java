package dev.ordeal.systems.runtime;

import dev.ordeal.systems.port.Bodies;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A strict RFC 8259 JSON parser that produces nested maps, lists and scalars. An integer that fits
 * into 64 bits becomes a Long, and every other number becomes a Double. If a field name is
 * repeated, the last value wins.
 */
final class JsonReader {
  /** The maximum number of fields for which a linear scan is faster than hashing. */
  private static final int FEW = 12;

  /** The number of digits that always fits into a long. */
  private static final int SAFE_DIGITS = 18;

  private static final String ESCAPES = "\"\\/bfnrt";
  private static final String ESCAPED = "\"\\/\b\f\n\r\t";

  private final byte[] text;
  private final int end;
  private int at;

  /** The remaining nesting depth. */
  private int depth;

  private JsonReader(byte[] text, int from, int to, int nesting) {
    this.text = text;
    this.at = from;
    this.end = to;
    this.depth = nesting;
  }

  /**
   * Parses one JSON object.
   *
   * @param nesting the maximum nesting depth
   * @throws IOException if the byte range is not exactly one JSON object within that depth
   */
  static Map<String, @Nullable Object> read(byte[] text, int from, int to, int nesting)
      throws IOException {
    var reader = new JsonReader(text, from, to, nesting);
    reader.require('{');
    Map<String, @Nullable Object> object = reader.object();
    reader.next();
    if (reader.at < reader.end) {
      throw reader.wrong("trailing characters");
    }
    return object;
  }

  /** Skips whitespace and returns the next character, or 0 at the end. */
  private char next() {
    while (at < end) {
      byte c = text[at];
      if (c != ' ' && c != '\n' && c != '\r' && c != '\t') {
        return (char) (c & 0xff);
      }
      at++;
    }
    return 0;
  }

  /** Returns the current character, or 0 at the end. */
  private char here() {
    return at < end ? (char) (text[at] & 0xff) : 0;
  }

  /** Consumes the next character if it is the expected one, and returns whether it was. */
  private boolean skip(char expected) {
    boolean found = next() == expected;
    if (found) {
      at++;
    }
    return found;
  }

  private void require(char expected) throws IOException {
    if (!skip(expected)) {
      throw wrong("'" + expected + "' is missing");
    }
  }

  private IOException wrong(String why) {
    return new IOException("not a JSON object: " + why + " at byte " + at);
  }

  private void enter() throws IOException {
    if (--depth < 0) {
      throw wrong("nesting is too deep");
    }
  }

  private Map<String, @Nullable Object> object() throws IOException {
    enter();
    var fields = new ArrayList<@Nullable Object>(2 * FEW);
    if (!skip('}')) {
      do {
        require('"');
        fields.add(string());
        require(':');
        fields.add(value());
      } while (skip(','));
      require('}');
    }
    depth++;
    return map(fields);
  }

  private static Map<String, @Nullable Object> map(List<@Nullable Object> fields) {
    if (fields.size() <= 2 * FEW && differ(fields)) {
      return Bodies.of(fields.toArray());
    }
    var map = new LinkedHashMap<String, @Nullable Object>();
    for (int i = 0; i < fields.size(); i += 2) {
      map.put((String) fields.get(i), fields.get(i + 1));
    }
    return Collections.unmodifiableMap(map);
  }

  private static boolean differ(List<@Nullable Object> fields) {
    for (int i = 2; i < fields.size(); i += 2) {
      for (int j = 0; j < i; j += 2) {
        if (String.valueOf(fields.get(i)).equals(fields.get(j))) {
          return false;
        }
      }
    }
    return true;
  }

  private List<@Nullable Object> array() throws IOException {
    enter();
    var items = new ArrayList<@Nullable Object>();
    if (!skip(']')) {
      do {
        items.add(value());
      } while (skip(','));
      require(']');
    }
    depth++;
    return Collections.unmodifiableList(items);
  }

  private @Nullable Object value() throws IOException {
    char first = next();
    switch (first) {
      case '"':
        at++;
        return string();
      case '{':
        at++;
        return object();
      case '[':
        at++;
        return array();
      case 't':
        return word("true", true);
      case 'f':
        return word("false", false);
      case 'n':
        return word("null", null);
      default:
        return number();
    }
  }

  private @Nullable Object word(String word, @Nullable Object meaning) throws IOException {
    for (int i = 0; i < word.length(); i++) {
      if (here() != word.charAt(i)) {
        throw wrong("a value is missing");
      }
      at++;
    }
    return meaning;
  }

  private Object number() throws IOException {
    int from = at;
    boolean negative = here() == '-';
    if (negative) {
      at++;
    }
    int begin = at;
    long number = digits();
    if (text[begin] == '0' && at > begin + 1) {
      throw wrong("a number begins with 0");
    }
    if (here() != '.' && here() != 'e' && here() != 'E' && at - begin <= SAFE_DIGITS) {
      return negative ? -number : number;
    }
    return unusual(from);
  }

  /** Reads one or more digits and returns their value, which is meaningless if it overflows. */
  private long digits() throws IOException {
    int begin = at;
    long number = 0;
    for (char digit = here(); digit >= '0' && digit <= '9'; digit = here()) {
      number = 10 * number + digit - '0';
      at++;
    }
    if (at == begin) {
      throw wrong("a value or a digit is missing");
    }
    return number;
  }

  /**
   * Finishes a number that is large or has a fraction or an exponent, after its leading digits have
   * been read.
   */
  private Object unusual(int from) throws IOException {
    boolean whole = true;
    if (here() == '.') {
      whole = false;
      at++;
      digits();
    }
    if (here() == 'e' || here() == 'E') {
      whole = false;
      at++;
      if (here() == '+' || here() == '-') {
        at++;
      }
      digits();
    }
    String number = new String(text, from, at - from, StandardCharsets.ISO_8859_1);
    if (whole) {
      try {
        return Long.valueOf(number);
      } catch (NumberFormatException e) {
        // It has more than 64 bits.
      }
    }
    double inexact = Double.parseDouble(number);
    if (Double.isInfinite(inexact)) {
      throw wrong("the number " + number + " does not fit into 64 bits");
    }
    return inexact;
  }

  /** Reads a string whose opening quote has been consumed. */
  private String string() throws IOException {
    int from = at;
    boolean ascii = true;
    while (at < end && text[at] != '"') {
      byte c = text[at];
      if (c == '\\') {
        return escaped(from);
      }
      if (c >= 0 && c < ' ') {
        throw wrong("unescaped control character in a string");
      }
      ascii &= c >= 0;
      at++;
    }
    String string = piece(from, ascii);
    require('"');
    return string;
  }

  private String piece(int from, boolean ascii) {
    return new String(
        text, from, at - from, ascii ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
  }

  /** Finishes a string that contains escape sequences, starting at the first of them. */
  private String escaped(int from) throws IOException {
    var string = new StringBuilder(piece(from, false));
    while (here() == '\\') {
      at++;
      string.append(escape());
      int begin = at;
      while (at < end && text[at] != '"' && text[at] != '\\') {
        if (text[at] >= 0 && text[at] < ' ') {
          throw wrong("unescaped control character in a string");
        }
        at++;
      }
      string.append(piece(begin, false));
    }
    require('"');
    return string.toString();
  }

  private char escape() throws IOException {
    char kind = here();
    at++;
    int known = ESCAPES.indexOf(kind);
    if (known >= 0) {
      return ESCAPED.charAt(known);
    }
    if (kind != 'u') {
      throw wrong("invalid escape sequence");
    }
    int code = 0;
    for (int i = 0; i < 4; i++) {
      int digit = here() < 128 ? Character.digit(here(), 16) : -1;
      if (digit < 0) {
        throw wrong("a hexadecimal digit is missing");
      }
      code = 16 * code + digit;
      at++;
    }
    return (char) code;
  }
}
