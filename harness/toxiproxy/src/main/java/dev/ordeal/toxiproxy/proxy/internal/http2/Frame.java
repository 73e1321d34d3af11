package dev.ordeal.toxiproxy.proxy.internal.http2;

import dev.ordeal.toxiproxy.proxy.internal.http2.Hpack.Field;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A received frame, together with its CONTINUATION frames.
 *
 * @param bytes the frames as they were received
 * @param prefix what precedes a header block: a priority, the id of a promised stream, or nothing
 * @param fields the decoded header block, if the frame has one
 */
public record Frame(
    int type, int flags, int stream, ByteBuffer bytes, ByteBuffer prefix, List<Field> fields) {
  static final int HEADER_BYTES = 9;

  static final int DATA = 0;
  static final int HEADERS = 1;
  static final int RST_STREAM = 3;
  static final int SETTINGS = 4;
  static final int PUSH_PROMISE = 5;
  static final int WINDOW_UPDATE = 8;
  static final int CONTINUATION = 9;

  static final int END_STREAM = 0x1;
  static final int END_HEADERS = 0x4;
  static final int PADDED = 0x8;
  static final int PRIORITY = 0x20;

  static boolean hasHeaderBlock(int type) {
    return type == HEADERS || type == PUSH_PROMISE;
  }

  public boolean isHeaders() {
    return type == HEADERS;
  }

  public boolean isReset() {
    return type == RST_STREAM;
  }

  public boolean isPushPromise() {
    return type == PUSH_PROMISE;
  }

  /** Returns the stream that a PUSH_PROMISE reserves. */
  public int promisedStream() {
    return prefix.getInt(0) & Integer.MAX_VALUE;
  }

  /** Returns whether the sender's message ends with this frame. */
  public boolean endsMessage() {
    return (type == DATA || type == HEADERS) && (flags & END_STREAM) != 0;
  }

  /** Returns whether this is a part of a request or of a final response. */
  public boolean hasContent() {
    return type == HEADERS ? !field(":status").startsWith("1") : windowBytes() > 0;
  }

  /** Returns how much of the flow control windows this frame uses. */
  public int windowBytes() {
    return type == DATA ? bytes.remaining() - HEADER_BYTES : 0;
  }

  /** Returns the payload of a DATA frame without its padding; empty for any other frame. */
  public ByteBuffer data() {
    ByteBuffer data = bytes.slice(bytes.position() + HEADER_BYTES, windowBytes());
    int padding = (flags & PADDED) != 0 && data.hasRemaining() ? data.get() & 0xff : 0;
    return data.limit(Math.max(data.position(), data.limit() - padding));
  }

  /** Returns the first value of a header field, or "". */
  public String field(String name) {
    return fields.stream()
        .filter(field -> field.name().equals(name))
        .map(Field::value)
        .findFirst()
        .orElse("");
  }
}
