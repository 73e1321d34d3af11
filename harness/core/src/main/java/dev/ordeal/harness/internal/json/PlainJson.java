package dev.ordeal.harness.internal.json;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.stream.JsonToken;
import dev.ordeal.history.PlainData;
import dev.ordeal.history.internal.StrictJson;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts between plain values and JSON. Integers are decoded as {@code Long}, and never rounded.
 */
public final class PlainJson {
  /** An array index: no sign, no leading zeros, and at most nine digits. */
  private static final Pattern INDEX = Pattern.compile("0|[1-9]\\d{0,8}");

  /** The longest text of an integer that always fits into a long. */
  private static final int LONG_DIGITS = 18;

  /** Reads numbers as {@link Long}, {@link BigInteger} or {@link Double}. */
  public static final Gson GSON =
      new GsonBuilder()
          .serializeNulls()
          .disableHtmlEscaping()
          .setObjectToNumberStrategy(reader -> number(reader.nextString()))
          .create();

  private PlainJson() {}

  /** A parsed JSON value, which may be null. */
  public record Read(@Nullable Object value) {}

  /** Returns a plain value as JSON. */
  public static String write(@Nullable Object value) {
    return GSON.toJson(PlainData.of(value));
  }

  /** Parses a text, or returns empty if it is not JSON. */
  public static Optional<Read> read(String text) {
    try {
      var reader = StrictJson.reader(text, PlainData.MAX_DEPTH);
      Object value = GSON.getAdapter(Object.class).read(reader);
      return reader.peek() == JsonToken.END_DOCUMENT
          ? Optional.of(new Read(PlainData.of(value)))
          : Optional.empty();
    } catch (IOException | JsonParseException | IllegalArgumentException other) {
      return Optional.empty();
    }
  }

  /** Returns the value at a JSON Pointer (RFC 6901), or null if there is none. */
  public static @Nullable Object at(@Nullable Object value, String pointer) {
    if (pointer.isEmpty()) {
      return value;
    }
    if (!pointer.startsWith("/")) {
      throw new IllegalArgumentException(
          "'"
              + pointer
              + "' is not a valid JSON Pointer: it must start with a slash, as in /users/0/name");
    }
    var found = value;
    for (String token : pointer.substring(1).split("/", -1)) {
      found = part(found, token.replace("~1", "/").replace("~0", "~"));
    }
    return found;
  }

  private static @Nullable Object part(@Nullable Object whole, String token) {
    if (whole instanceof Map<?, ?> object) {
      return object.get(token);
    }
    if (!(whole instanceof List<?> array) || !INDEX.matcher(token).matches()) {
      return null;
    }
    int index = Integer.parseInt(token);
    return index < array.size() ? array.get(index) : null;
  }

  static Number number(String text) {
    if (text.indexOf('.') >= 0 || text.indexOf('e') >= 0 || text.indexOf('E') >= 0) {
      return Double.valueOf(text);
    }
    return text.length() <= LONG_DIGITS ? Long.valueOf(text) : new BigInteger(text);
  }
}
