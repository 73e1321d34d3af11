package dev.ordeal.history.internal;

import com.google.gson.stream.JsonReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts JSON to plain data. Whole numbers become longs, and other numbers become doubles. */
final class JsonTree {
  private static final int SHOWN_DIGITS = 40;

  private JsonTree() {}

  /**
   * Reads the next object.
   *
   * @throws IllegalArgumentException if a field occurs twice, or a number does not fit into 64 bits
   */
  static Map<String, @Nullable Object> object(JsonReader reader) throws IOException {
    var fields = new LinkedHashMap<String, @Nullable Object>();
    reader.beginObject();
    while (reader.hasNext()) {
      String name = reader.nextName();
      if (fields.containsKey(name)) {
        throw new IllegalArgumentException("field " + name + " occurs twice in an object");
      }
      fields.put(name, any(reader));
    }
    reader.endObject();
    return fields;
  }

  private static List<@Nullable Object> array(JsonReader reader) throws IOException {
    var items = new ArrayList<@Nullable Object>();
    reader.beginArray();
    while (reader.hasNext()) {
      items.add(any(reader));
    }
    reader.endArray();
    return items;
  }

  private static @Nullable Object any(JsonReader reader) throws IOException {
    switch (reader.peek()) {
      case BEGIN_OBJECT:
        return object(reader);
      case BEGIN_ARRAY:
        return array(reader);
      case STRING:
        return reader.nextString();
      case BOOLEAN:
        return reader.nextBoolean();
      case NULL:
        reader.nextNull();
        return null;
      case NUMBER:
        return number(reader.nextString());
      default:
        throw new IllegalArgumentException("unexpected " + reader.peek());
    }
  }

  private static Object number(String digits) {
    boolean whole = digits.chars().noneMatch(c -> c == '.' || c == 'e' || c == 'E');
    try {
      if (whole) {
        return Long.valueOf(digits);
      }
      double number = Double.parseDouble(digits);
      if (Double.isFinite(number)) {
        return number;
      }
    } catch (NumberFormatException tooLong) {
      // Reported below, for both kinds of number.
    }
    String shown =
        digits.length() <= SHOWN_DIGITS ? digits : digits.substring(0, SHOWN_DIGITS) + "...";
    throw new IllegalArgumentException(shown + " does not fit into 64 bits: write it as a string");
  }
}
