package dev.ordeal.history.internal;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON strictly according to RFC 8259, with any version of Gson.
 *
 * <p>A project may pin an older Gson than Ordeal uses. Gson has had a strict mode since 2.11 and a
 * nesting limit since 2.12. Older versions accept {@code TRUE}, {@code \'} and line feeds in
 * strings, and recurse until the stack overflows. This class therefore validates the text first.
 */
public final class StrictJson {
  private static final String ESCAPED = "\"\\/bfnrtu";

  private final String text;
  private final int nesting;
  private int depth;

  private StrictJson(String text, int nesting) {
    this.text = text;
    this.nesting = nesting;
  }

  /**
   * Validates a text, and returns a reader for it.
   *
   * @param nesting the maximum nesting depth of objects and arrays
   * @throws MalformedJsonException if the text is nested too deeply, or uses syntax that only a
   *     lenient parser accepts
   */
  public static JsonReader reader(String text, int nesting) throws MalformedJsonException {
    new StrictJson(text, nesting).check();
    return new JsonReader(new StringReader(text));
  }

  /**
   * Parses a text that holds exactly one JSON object, and returns it as plain data.
   *
   * @param nesting the maximum nesting depth of objects and arrays
   * @throws java.io.EOFException if the text ends too early
   * @throws MalformedJsonException if the text is not exactly one JSON object
   * @throws IllegalArgumentException if a field occurs twice, or a number does not fit into 64 bits
   */
  public static Map<String, @Nullable Object> object(String text, int nesting) throws IOException {
    Map<String, @Nullable Object> object = null;
    try {
      JsonReader reader = reader(text, nesting);
      if (reader.peek() == JsonToken.BEGIN_OBJECT) {
        object = JsonTree.object(reader);
        if (reader.peek() != JsonToken.END_DOCUMENT) {
          throw new MalformedJsonException("more than one value");
        }
      }
    } catch (MalformedJsonException | IllegalStateException e) {
      throw new MalformedJsonException("not JSON: " + firstLine(e));
    }
    if (object == null) {
      throw new MalformedJsonException("not a JSON object");
    }
    return object;
  }

  /** Gson's messages end in a second line with advice for programmers. */
  private static String firstLine(Exception e) {
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
  }

  private void check() throws MalformedJsonException {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"') {
        i = endOfString(i + 1);
      } else if (c == '{' || c == '[') {
        if (++depth > nesting) {
          throw malformed("nested deeper than " + nesting + " objects and arrays", i);
        }
      } else if (c == '}' || c == ']') {
        depth--;
      } else if (c >= 'A' && c <= 'Z' && !isExponent(i)) {
        throw malformed("a capital letter outside a string", i);
      }
    }
  }

  /** The literals true, false and null are lower case, so only a number may contain a capital E. */
  private boolean isExponent(int at) {
    return text.charAt(at) == 'E' && at > 0 && Character.isDigit(text.charAt(at - 1));
  }

  /**
   * Returns the position of the closing quote, or the end of the text. Gson reports a missing
   * quote.
   */
  private int endOfString(int begin) throws MalformedJsonException {
    for (int i = begin; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"') {
        return i;
      }
      if (c < ' ') {
        throw malformed("a control character in a string", i);
      }
      if (c == '\\' && ++i < text.length() && ESCAPED.indexOf(text.charAt(i)) < 0) {
        throw malformed("a string with the invalid escape \\" + text.charAt(i), i);
      }
    }
    return text.length();
  }

  private static MalformedJsonException malformed(String what, int at) {
    return new MalformedJsonException(what + ", at character " + (at + 1));
  }
}
