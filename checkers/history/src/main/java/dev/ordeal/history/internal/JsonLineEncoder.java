package dev.ordeal.history.internal;

import dev.ordeal.history.Op;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes ops as lines of JSON into a reusable buffer. This class is not thread-safe.
 *
 * <p>It avoids Gson's writer for speed, because it is called for every op that a running trial
 * appends to its history file.
 */
public final class JsonLineEncoder {
  private static final byte[] HEX =
      "0123456789abcdef".getBytes(java.nio.charset.StandardCharsets.US_ASCII);

  private byte[] buffer = new byte[512];
  private int size;
  private final LongResults results = new LongResults();

  /** Creates an encoder with a small buffer, which grows as needed. */
  public JsonLineEncoder() {}

  /**
   * Encodes one op as a line, including its line feed. The next call overwrites the returned
   * buffer.
   */
  public ByteBuffer encode(Op op) {
    size = 0;
    append(op);
    return take();
  }

  /**
   * Returns a buffer with the JSON lines that were appended since the last call of this method.
   * Encoding another op overwrites the buffer.
   */
  public ByteBuffer take() {
    var lines = ByteBuffer.wrap(buffer, 0, size);
    size = 0;
    return lines;
  }

  /** Appends one op as a line to the bytes that {@link #take} returns. */
  public void append(Op op) {
    append(op, Optional.empty());
  }

  /**
   * Appends the next op of a history, with a {@link Delta} instead of its value if that is shorter.
   */
  public void appendCompactly(Op op) {
    if (LongResults.isLong(op)) {
      append(op, results.delta(op));
      results.add(op);
    } else {
      append(op);
    }
  }

  private void append(Op op, Optional<Delta> delta) {
    ascii("{\"index\":");
    number(op.index());
    ascii(",\"time\":");
    number(op.time());
    ascii(",\"process\":");
    number(op.process());
    ascii(
        switch (op.type()) {
          case INVOKE -> ",\"type\":\"invoke\",\"f\":";
          case OK -> ",\"type\":\"ok\",\"f\":";
          case FAIL -> ",\"type\":\"fail\",\"f\":";
          case INFO -> ",\"type\":\"info\",\"f\":";
        });
    string(op.f());
    if (delta.isPresent()) {
      ascii(",\"" + Delta.FIELD + "\":");
      any(delta.get().fields());
    } else if (op.value() != null) {
      ascii(",\"value\":");
      any(op.value());
    }
    if (op.error() != null) {
      ascii(",\"error\":");
      any(op.error());
    }
    var cause = op.cause();
    if (cause != null) {
      ascii(",\"cause\":");
      string(cause.key());
    }
    ascii("}\n");
  }

  private void any(@Nullable Object value) {
    if (value instanceof Long number) {
      number(number);
    } else if (value instanceof String string) {
      string(string);
    } else if (value instanceof Map<?, ?> map) {
      byte before = '{';
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        put(before);
        string((String) entry.getKey());
        put((byte) ':');
        any(entry.getValue());
        before = ',';
      }
      ascii(map.isEmpty() ? "{}" : "}");
    } else if (value instanceof List<?> items) {
      byte before = '[';
      for (Object item : items) {
        put(before);
        any(item);
        before = ',';
      }
      ascii(items.isEmpty() ? "[]" : "]");
    } else {
      ascii(String.valueOf(value));
    }
  }

  private void number(long number) {
    if (number < 0) {
      ascii(Long.toString(number));
      return;
    }
    int digits = 1;
    for (long rest = number; rest >= 10; rest /= 10) {
      digits++;
    }
    room(digits);
    long rest = number;
    for (int at = size + digits - 1; at >= size; at--) {
      buffer[at] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    size += digits;
  }

  private void string(String string) {
    put((byte) '"');
    for (int i = 0; i < string.length(); i++) {
      char c = string.charAt(i);
      if (c == '"' || c == '\\') {
        put((byte) '\\');
        put((byte) c);
      } else if (c >= 0x20 && c < 0x7f) {
        put((byte) c);
      } else if (c == '\n') {
        ascii("\\n");
      } else {
        i += beyondAscii(string, i);
      }
    }
    put((byte) '"');
  }

  /**
   * Writes a character that is not printable ASCII, and returns how many extra chars it consumed.
   */
  private int beyondAscii(String string, int at) {
    int point = string.codePointAt(at);
    if (point >= 0xa0 && !isSurrogate(point) && point != 0x2028 && point != 0x2029) {
      utf8(point);
      return Character.charCount(point) - 1;
    }
    ascii("\\u");
    for (int shift = 12; shift >= 0; shift -= 4) {
      put(HEX[point >> shift & 0xf]);
    }
    return 0;
  }

  private static boolean isSurrogate(int point) {
    return point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
  }

  private void utf8(int point) {
    if (point < 0x800) {
      put((byte) (0xc0 | point >> 6));
    } else if (point < 0x10000) {
      put((byte) (0xe0 | point >> 12));
      put((byte) (0x80 | point >> 6 & 0x3f));
    } else {
      put((byte) (0xf0 | point >> 18));
      put((byte) (0x80 | point >> 12 & 0x3f));
      put((byte) (0x80 | point >> 6 & 0x3f));
    }
    put((byte) (0x80 | point & 0x3f));
  }

  private void ascii(String text) {
    room(text.length());
    for (int i = 0; i < text.length(); i++) {
      buffer[size++] = (byte) text.charAt(i);
    }
  }

  private void put(byte one) {
    room(1);
    buffer[size++] = one;
  }

  private void room(int more) {
    if (buffer.length - size < more) {
      buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, size + more));
    }
  }
}
