package dev.ordeal.results.run.internal;

import com.google.gson.stream.JsonWriter;
import dev.ordeal.history.PlainData;
import dev.ordeal.history.internal.StrictJson;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts between JSON text and plain data. Parsing is strict and limits the nesting depth. */
public final class Json {

  private static final int MAX_DEPTH = 200;

  private Json() {}

  /** Thrown when a text is not a valid JSON object. */
  public static final class BadJsonException extends Exception {
    private static final long serialVersionUID = 1L;

    BadJsonException(String message) {
      super(message);
    }
  }

  /**
   * Parses a JSON object into plain data.
   *
   * @throws BadJsonException if the text is not a JSON object, or is nested more than 200 levels
   *     deep
   */
  public static Map<String, @Nullable Object> parse(String text) throws BadJsonException {
    try {
      return StrictJson.object(text, MAX_DEPTH);
    } catch (EOFException e) {
      throw new BadJsonException("the JSON ends too early; the file is truncated");
    } catch (IOException | IllegalArgumentException e) {
      throw new BadJsonException(String.valueOf(e.getMessage()));
    }
  }

  /** Formats plain data as indented JSON that ends with a line feed. */
  public static String print(@Nullable Object value) {
    var text = new StringWriter();
    try (var writer = new JsonWriter(text)) {
      writer.setIndent("  ");
      writer.setSerializeNulls(true);
      write(writer, value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.append('\n').toString();
  }

  /**
   * Formats plain data as one line of JSON without {@code <}, so that it can be embedded in HTML.
   */
  public static String printForHtml(@Nullable Object value) {
    var text = new StringWriter();
    try (var writer = new JsonWriter(text)) {
      writer.setHtmlSafe(true);
      writer.setSerializeNulls(true);
      write(writer, value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  /** Converts a value to plain data, or to its string form if that is impossible. */
  static @Nullable Object plain(@Nullable Object value) {
    try {
      return PlainData.of(value);
    } catch (IllegalArgumentException e) {
      return String.valueOf(value);
    }
  }

  private static void write(JsonWriter writer, @Nullable Object value) throws IOException {
    if (value instanceof Map<?, ?> map) {
      writer.beginObject();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        write(writer.name((String) entry.getKey()), entry.getValue());
      }
      writer.endObject();
    } else if (value instanceof List<?> items) {
      writer.beginArray();
      for (Object item : items) {
        write(writer, item);
      }
      writer.endArray();
    } else if (value instanceof Number number) {
      writer.value(number);
    } else if (value instanceof Boolean truth) {
      writer.value(truth.booleanValue());
    } else if (value == null) {
      writer.nullValue();
    } else {
      writer.value(value.toString());
    }
  }
}
