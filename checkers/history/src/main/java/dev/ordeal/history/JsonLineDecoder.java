package dev.ordeal.history;

import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.JsonLineEncoder;
import dev.ordeal.history.internal.StrictJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses a line of a JSON Lines history quickly, if it has exactly the form that {@link
 * JsonLineEncoder} writes, as nearly all lines do. This is many times faster than a general JSON
 * parser. It never rejects a line: lines in any other form, or with non-ASCII characters or
 * fractional numbers, are left to {@link StrictJson}. Not thread-safe.
 */
final class JsonLineDecoder {
  /** Longer numbers may not fit into 64 bits. */
  private static final int DIGITS = 18;

  private static final int NESTING = 16;
  private static final Type[] TYPES = Type.values();
  private static final byte[][] FIELDS = {
    ascii("{\"index\":"), ascii(",\"time\":"), ascii(",\"process\":"), ascii(",\"type\":\"")
  };
  private static final byte[][] TYPE_WORDS = {
    ascii("invoke\",\"f\":\""), ascii("ok\",\"f\":\""),
    ascii("fail\",\"f\":\""), ascii("info\",\"f\":\"")
  };
  private static final byte[] VALUE = ascii(",\"value\":");
  private static final byte[] ERROR = ascii(",\"error\":");
  private static final byte[] CAUSE = ascii(",\"cause\":\"");
  private static final byte[] NULL = ascii("null");
  private static final byte[] TRUE = ascii("true");
  private static final byte[] FALSE = ascii("false");

  /** A cache of strings, because the same few names and keys recur. */
  private final String[] seen = new String[1024];

  private byte[] line = {};
  private int end;
  private int at;

  /** Signals that a line needs the general parser. It has no stack trace. */
  private static final class OtherwiseException extends Exception {
    private static final long serialVersionUID = 1L;
    private static final OtherwiseException INSTANCE = new OtherwiseException();

    private OtherwiseException() {
      super(null, null, false, false);
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Decodes the op in the first {@code length} bytes; empty if they need the general parser. */
  Optional<Op> op(byte[] bytes, int length) {
    line = bytes;
    end = length;
    at = 0;
    try {
      return Optional.of(op());
    } catch (OtherwiseException otherwise) {
      return Optional.empty();
    }
  }

  private Op op() throws OtherwiseException {
    take(FIELDS[0]);
    int index = small();
    take(FIELDS[1]);
    long time = number();
    take(FIELDS[2]);
    int process = small();
    take(FIELDS[3]);
    Type type = type();
    String f = restOfString();
    Object value = takes(VALUE) ? any(0) : null;
    Object error = takes(ERROR) ? any(0) : null;
    FailureCause cause =
        takes(CAUSE)
            ? FailureCause.ofKey(restOfString()).orElseThrow(() -> OtherwiseException.INSTANCE)
            : null;
    if (next() != '}' || at != end) {
      throw OtherwiseException.INSTANCE;
    }
    return new Op(index, time, process, type, f, value, error, cause);
  }

  private Type type() throws OtherwiseException {
    for (int i = 0; i < TYPES.length; i++) {
      if (takes(TYPE_WORDS[i])) {
        return TYPES[i];
      }
    }
    throw OtherwiseException.INSTANCE;
  }

  private boolean takes(byte[] word) {
    if (end - at < word.length) {
      return false;
    }
    for (int i = 0; i < word.length; i++) {
      if (line[at + i] != word[i]) {
        return false;
      }
    }
    at += word.length;
    return true;
  }

  private void take(byte[] word) throws OtherwiseException {
    if (!takes(word)) {
      throw OtherwiseException.INSTANCE;
    }
  }

  private byte next() throws OtherwiseException {
    if (at == end) {
      throw OtherwiseException.INSTANCE;
    }
    return line[at++];
  }

  private int small() throws OtherwiseException {
    long number = number();
    if (number != (int) number) {
      throw OtherwiseException.INSTANCE;
    }
    return (int) number;
  }

  private long number() throws OtherwiseException {
    boolean isNegative = at < end && line[at] == '-';
    at += isNegative ? 1 : 0;
    int begin = at;
    long number = 0;
    while (at < end && line[at] >= '0' && line[at] <= '9') {
      number = 10 * number + line[at++] - '0';
    }
    int digits = at - begin;
    boolean isOdd = line[begin < end ? begin : 0] == '0' && (digits > 1 || isNegative);
    boolean continues = at < end && (line[at] == '.' || line[at] == 'e' || line[at] == 'E');
    if (digits == 0 || digits > DIGITS || isOdd || continues) {
      throw OtherwiseException.INSTANCE;
    }
    return isNegative ? -number : number;
  }

  private @Nullable Object any(int depth) throws OtherwiseException {
    if (depth > NESTING || at == end) {
      throw OtherwiseException.INSTANCE;
    }
    switch (line[at]) {
      case '"':
        at++;
        return restOfString();
      case '[':
        at++;
        return restOfList(depth);
      case '{':
        at++;
        return restOfMap(depth);
      case 'n':
        take(NULL);
        return null;
      case 't':
        take(TRUE);
        return true;
      case 'f':
        take(FALSE);
        return false;
      default:
        return number();
    }
  }

  /** Reads a string after its opening quote. */
  private String restOfString() throws OtherwiseException {
    int begin = at;
    int hash = 0;
    for (byte one = next(); one != '"'; one = next()) {
      if (one < ' ' || one == '\\') {
        throw OtherwiseException.INSTANCE;
      }
      hash = 31 * hash + one;
    }
    int length = at - 1 - begin;
    int place = (hash ^ hash >>> 10) & seen.length - 1;
    String known = seen[place];
    if (known == null || !isAt(begin, length, known)) {
      known = new String(line, begin, length, StandardCharsets.ISO_8859_1);
      seen[place] = known;
    }
    return known;
  }

  private boolean isAt(int begin, int length, String text) {
    if (text.length() != length) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (text.charAt(i) != line[begin + i]) {
        return false;
      }
    }
    return true;
  }

  /** Reads a list after its opening bracket. */
  private Object restOfList(int depth) throws OtherwiseException {
    var items = new ArrayList<@Nullable Object>();
    if (at < end && line[at] == ']') {
      at++;
      return PlainData.list(items.toArray());
    }
    byte behind = ',';
    while (behind == ',') {
      items.add(any(depth + 1));
      behind = next();
    }
    if (behind != ']') {
      throw OtherwiseException.INSTANCE;
    }
    return PlainData.list(items.toArray());
  }

  /** Reads a map after its opening brace. */
  private Object restOfMap(int depth) throws OtherwiseException {
    var fields = new LinkedHashMap<String, @Nullable Object>();
    byte behind = ',';
    if (at < end && line[at] == '}') {
      behind = next();
    }
    while (behind == ',') {
      if (next() != '"') {
        throw OtherwiseException.INSTANCE;
      }
      String name = restOfString();
      if (next() != ':' || fields.containsKey(name)) {
        throw OtherwiseException.INSTANCE;
      }
      fields.put(name, any(depth + 1));
      behind = next();
    }
    if (behind != '}') {
      throw OtherwiseException.INSTANCE;
    }
    return PlainData.map(fields);
  }
}
