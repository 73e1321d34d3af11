package dev.ordeal.systems.runtime;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts between maps and JSON strings for tests. */
final class Json {

  private Json() {}

  static String write(Map<String, @Nullable Object> object) {
    return new String(new JsonWriter(16).object(object).toBytes(), StandardCharsets.UTF_8);
  }

  static Map<String, @Nullable Object> read(String text, int nesting) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return JsonReader.read(bytes, 0, bytes.length, nesting);
  }
}
