package dev.ordeal.systems.runtime;

import dev.ordeal.systems.port.WrittenOnce;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes nested maps, lists and scalars as JSON directly into a byte array. Every message and
 * storage record passes through this class, so it is a node's hot path.
 */
final class JsonWriter {
  private static final String HEXADECIMAL = "0123456789abcdef";

  /**
   * The escape letters for the characters from 8 on. The v is a filler, because JSON has no such
   * escape.
   */
  private static final String ESCAPES = "btnvfr";

  private byte[] bytes;
  private int length;

  JsonWriter(int room) {
    bytes = new byte[room];
  }

  /** Returns the bytes written so far. */
  byte[] toBytes() {
    return Arrays.copyOf(bytes, length);
  }

  JsonWriter object(Map<?, ?> fields) {
    if (fields instanceof WrittenOnce written) {
      return raw(written.text(JsonWriter::of));
    }
    put('{');
    fields.forEach((name, value) -> {
      string((String) name);
      put(':');
      value(value);
      put(',');
    });
    return end('}');
  }

  private static byte[] of(Map<String, @Nullable Object> fields) {
    return new JsonWriter(256).object(fields).toBytes();
  }

  private void value(@Nullable Object value) {
    if (value instanceof String text) {
      string(text);
    } else if (value instanceof Long number) {
      number(number);
    } else if (value instanceof Map<?, ?> fields) {
      object(fields);
    } else if (value instanceof List<?> items) {
      put('[');
      for (Object item : items) {
        value(item);
        put(',');
      }
      end(']');
    } else if (value == null || value instanceof Boolean || isFinite(value)) {
      ascii(String.valueOf(value));
    } else {
      throw new IllegalArgumentException("not plain data: " + value + ", " + value.getClass());
    }
  }

  private static boolean isFinite(Object value) {
    return value instanceof Number number && Double.isFinite(number.doubleValue());
  }

  /** Closes an array or object, replacing the comma after its last item. */
  private JsonWriter end(char bracket) {
    if (bytes[length - 1] == ',') {
      length--;
    }
    return put(bracket);
  }

  private void number(long number) {
    if (number < 0) {
      ascii(Long.toString(number));
      return;
    }
    int digits = 1;
    for (long rest = number / 10; rest > 0; rest /= 10) {
      digits++;
    }
    makeRoom(digits);
    length += digits;
    int at = length;
    long rest = number;
    do {
      bytes[--at] = (byte) ('0' + rest % 10);
      rest /= 10;
    } while (rest > 0);
  }

  private void string(String text) {
    put('"');
    makeRoom(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > '~' || c == '"' || c == '\\') {
        escaped(text.substring(i));
        break;
      }
      bytes[length++] = (byte) c;
    }
    put('"');
  }

  /** The slow path for strings with non-ASCII characters or characters that must be escaped. */
  private void escaped(String text) {
    var escaped = new StringBuilder(text.length() + 16);
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        escaped.append('\\').append(c);
      } else if (c >= '\b' && c <= '\r' && c != '\u000b') {
        escaped.append('\\').append(ESCAPES.charAt(c - '\b'));
      } else if (c < ' ') {
        escaped.append("\\u00").append(c < 16 ? '0' : '1').append(HEXADECIMAL.charAt(c % 16));
      } else {
        escaped.append(c);
      }
    }
    raw(escaped.toString().getBytes(StandardCharsets.UTF_8));
  }

  private void ascii(String text) {
    raw(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  JsonWriter raw(byte[] more) {
    makeRoom(more.length);
    System.arraycopy(more, 0, bytes, length, more.length);
    length += more.length;
    return this;
  }

  JsonWriter put(char ascii) {
    makeRoom(1);
    bytes[length++] = (byte) ascii;
    return this;
  }

  private void makeRoom(int more) {
    if (length + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
    }
  }
}
