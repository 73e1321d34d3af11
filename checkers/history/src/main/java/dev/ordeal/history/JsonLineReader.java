package dev.ordeal.history;

import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.JsonLines.Reading;
import dev.ordeal.history.JsonLines.TornLine;
import dev.ordeal.history.internal.Delta;
import dev.ordeal.history.internal.StrictJson;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses a history in JSON Lines strictly, and enforces the size limits. */
final class JsonLineReader {
  private static final int LINE_FEED = '\n';

  /** A line that is shorter than this cannot be an op. */
  private static final int SHORT = 20;

  private final InputStream in;
  private final Limits limits;
  private final TornLine torn;
  private final JsonLineDecoder decoder = new JsonLineDecoder();
  private final byte[] block = new byte[1 << 16];
  private int blockAt;
  private int blockEnd;

  JsonLineReader(InputStream in, Limits limits, TornLine torn) {
    this.in = in;
    this.limits = limits;
    this.torn = torn;
  }

  /**
   * Thrown for a line that is not complete JSON, which is the only error that a torn write can
   * cause.
   */
  private static final class NoJsonException extends Exception {
    private static final long serialVersionUID = 1L;

    NoJsonException(String message) {
      super(message);
    }
  }

  Reading read() throws IOException {
    var builder = History.builder();
    var line = new ByteArrayOutputStream();
    for (int number = 1; ; number++) {
      line.reset();
      boolean whole = nextLine(line, number);
      if (!whole && line.size() == 0) {
        return new Reading(builder.build(), Optional.empty());
      }
      if (whole && isBlank(line)) {
        continue;
      }
      try {
        add(builder, line.toByteArray());
      } catch (NoJsonException e) {
        boolean last = !whole || !hasMore();
        if (!last || torn == TornLine.REFUSE) {
          throw new MalformedHistoryException(
              "line "
                  + number
                  + ": "
                  + e.getMessage()
                  + (last ? " (is the last line truncated?)" : ""),
              e);
        }
        String report =
            "line "
                + number
                + ", the last, is truncated after "
                + line.size()
                + " bytes and was skipped";
        return new Reading(builder.build(), Optional.of(report));
      } catch (IllegalArgumentException e) {
        throw new MalformedHistoryException("line " + number + ": " + e.getMessage(), e);
      }
    }
  }

  /** Blank lines, which editors leave, are skipped. A missing op is detected by the next index. */
  private static boolean isBlank(ByteArrayOutputStream line) {
    return line.size() < SHORT && line.toString(StandardCharsets.UTF_8).isBlank();
  }

  private boolean hasMore() throws IOException {
    if (blockAt < blockEnd) {
      return true;
    }
    blockAt = 0;
    blockEnd = Math.max(0, in.read(block));
    return blockEnd > 0;
  }

  /** Reads up to the next line feed, and returns whether there was one. */
  private boolean nextLine(ByteArrayOutputStream line, int number) throws IOException {
    while (hasMore()) {
      int start = blockAt;
      while (blockAt < blockEnd && block[blockAt] != LINE_FEED) {
        blockAt++;
      }
      line.write(block, start, blockAt - start);
      if (line.size() > limits.lineBytes()) {
        throw new MalformedHistoryException(
            "line " + number + ": the line exceeds the limit of " + limits.lineBytes() + " bytes");
      }
      if (blockAt < blockEnd) {
        blockAt++;
        return true;
      }
    }
    return false;
  }

  private void add(HistoryBuilder builder, byte[] line) throws NoJsonException {
    if (builder.size() >= limits.ops()) {
      throw new MalformedHistoryException(
          "the history exceeds the limit of " + limits.ops() + " ops");
    }
    Op op = decoder.op(line, line.length).orElse(null);
    if (op == null) {
      op = op(expanded(fields(line), builder));
    }
    if (op.index() != Op.UNPLACED && op.index() != builder.size()) {
      throw new MalformedHistoryException(
          "the index is "
              + op.index()
              + ", but should be "
              + builder.size()
              + (op.index() == 0
                  ? ": the file contains several histories; sort all ops by time and remove their"
                      + " indexes"
                  : ": a line is missing or out of order"));
    }
    builder.add(op);
  }

  private static Map<String, @Nullable Object> expanded(
      Map<String, @Nullable Object> fields, HistoryBuilder builder) {
    if (fields.containsKey(Delta.FIELD)) {
      Delta delta =
          Delta.in(fields.remove(Delta.FIELD))
              .filter(any -> !fields.containsKey("value"))
              .orElseThrow(() ->
                  new MalformedHistoryException(
                      "a delta must have a base and parts, and replaces the value"));
      fields.put("value", builder.expanded(String.valueOf(fields.get("f")), delta));
    }
    return fields;
  }

  private static Map<String, @Nullable Object> fields(byte[] line) throws NoJsonException {
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(line)).toString();
      return StrictJson.object(text, PlainData.MAX_DEPTH + 1);
    } catch (CharacterCodingException e) {
      throw new NoJsonException("not UTF-8");
    } catch (EOFException e) {
      throw new NoJsonException("the JSON ends too early");
    } catch (IOException e) {
      throw new NoJsonException(String.valueOf(e.getMessage()));
    }
  }

  private static Op op(Map<String, @Nullable Object> fields) {
    Object value = fields.remove("value");
    Object error = fields.remove("error");
    Object cause = fields.remove("cause");
    Object index = fields.containsKey("index") ? fields.remove("index") : (long) Op.UNPLACED;
    Object time = required(fields, "time");
    Object process = required(fields, "process");
    Object type = required(fields, "type");
    Object f = required(fields, "f");
    if (!fields.isEmpty()) {
      throw new MalformedHistoryException(
          "unknown field "
              + fields.keySet().iterator().next()
              + ": the fields of an op are index, time, process, type, f, value, error and cause");
    }
    if (!(time instanceof Long nanoseconds)) {
      throw new MalformedHistoryException(
          "time must be a whole number of nanoseconds, but was " + time);
    }
    if (!(f instanceof String function)) {
      throw new MalformedHistoryException("f must be a string, but was " + f);
    }
    return new Op(
        number(index, "index"),
        nanoseconds,
        number(process, "process"),
        type(type),
        function,
        value,
        error,
        cause == null ? null : cause(cause));
  }

  private static FailureCause cause(Object key) {
    return FailureCause.ofKey(key.toString())
        .orElseThrow(() ->
            new MalformedHistoryException(
                "cause must be not-sent, no-response, rejected, error or client-defect, but was "
                    + key));
  }

  private static @Nullable Object required(Map<String, @Nullable Object> fields, String name) {
    if (!fields.containsKey(name)) {
      throw new MalformedHistoryException("field " + name + " is missing");
    }
    return fields.remove(name);
  }

  private static int number(@Nullable Object value, String name) {
    if (value instanceof Long number
        && number >= Integer.MIN_VALUE
        && number <= Integer.MAX_VALUE) {
      return number.intValue();
    }
    throw new MalformedHistoryException(name + " must be a 32-bit integer, but was " + value);
  }

  private static Op.Type type(@Nullable Object value) {
    for (Op.Type type : Op.Type.values()) {
      if (type.name().toLowerCase(Locale.ROOT).equals(value)) {
        return type;
      }
    }
    throw new MalformedHistoryException("type must be invoke, ok, fail or info, but was " + value);
  }
}
