package dev.ordeal.toxiproxy.proxy.internal.http2;

import static dev.ordeal.toxiproxy.proxy.internal.http2.Frame.HEADER_BYTES;

import dev.ordeal.toxiproxy.proxy.internal.ByteQueue;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits one direction of a connection into frames, and decodes their header blocks. */
final class FrameReader {
  private static final int MAX_HEADER_BLOCK_BYTES = 1 << 20;
  private static final int PRIORITY_BYTES = 5;
  private static final int INCOMPLETE = -1;
  private static final ByteBuffer NO_PREFIX = ByteBuffer.allocate(0);

  private final Hpack hpack;
  private boolean isFirst = true;

  FrameReader(Hpack hpack) {
    this.hpack = hpack;
  }

  /**
   * Removes the first frame from the buffer, or returns null if it is incomplete.
   *
   * @throws ProtocolException if it is malformed; nothing is removed
   */
  @Nullable Frame read(ByteBuffer input) throws ProtocolException {
    ByteBuffer all = input.slice();
    if (isFirst && all.limit() >= HEADER_BYTES && type(all, 0) != Frame.SETTINGS) {
      throw new ProtocolException("the first frame is not SETTINGS");
    }
    int end = end(all);
    if (end == INCOMPLETE) {
      return null;
    }
    ByteBuffer bytes = all.slice(0, end);
    Frame frame =
        Frame.hasHeaderBlock(type(bytes, 0))
            ? withHeaderBlock(bytes)
            : new Frame(
                type(bytes, 0), flags(bytes, 0), stream(bytes, 0), bytes, NO_PREFIX, List.of());
    input.position(input.position() + end);
    isFirst = false;
    return frame;
  }

  /** Returns where the first frame and its CONTINUATION frames end. */
  private static int end(ByteBuffer all) throws ProtocolException {
    for (int at = 0; at + HEADER_BYTES <= all.limit(); ) {
      boolean isContinuation = type(all, at) == Frame.CONTINUATION;
      if (isContinuation != (at > 0) || stream(all, at) != stream(all, 0)) {
        throw new ProtocolException("a header block is not contiguous");
      } else if (at > MAX_HEADER_BLOCK_BYTES) {
        throw new ProtocolException("a header block is too large");
      }
      boolean isLast =
          !Frame.hasHeaderBlock(type(all, 0)) || (flags(all, at) & Frame.END_HEADERS) != 0;
      at += HEADER_BYTES + length(all, at);
      if (isLast) {
        return at <= all.limit() ? at : INCOMPLETE;
      }
    }
    return INCOMPLETE;
  }

  private Frame withHeaderBlock(ByteBuffer bytes) throws ProtocolException {
    int type = type(bytes, 0);
    int flags = flags(bytes, 0);
    ByteBuffer first = bytes.slice(HEADER_BYTES, length(bytes, 0));
    int padding = (flags & Frame.PADDED) != 0 && first.hasRemaining() ? first.get() & 0xff : 0;
    int prefixBytes =
        type == Frame.PUSH_PROMISE
            ? Integer.BYTES
            : (flags & Frame.PRIORITY) != 0 ? PRIORITY_BYTES : 0;
    int fragmentBytes = first.remaining() - prefixBytes - padding;
    if (fragmentBytes < 0) {
      throw new ProtocolException("a frame is shorter than its padding");
    }
    ByteBuffer prefix = first.slice(first.position(), prefixBytes);
    var block = new ByteQueue();
    block.add(first.slice(first.position() + prefixBytes, fragmentBytes));
    for (int at = HEADER_BYTES + first.limit(); at < bytes.limit(); ) {
      block.add(bytes.slice(at + HEADER_BYTES, length(bytes, at)));
      at += HEADER_BYTES + length(bytes, at);
    }
    return new Frame(type, flags, stream(bytes, 0), bytes, prefix, hpack.decode(block.drain()));
  }

  private static int length(ByteBuffer bytes, int frame) {
    return bytes.getInt(frame) >>> Byte.SIZE;
  }

  private static int type(ByteBuffer bytes, int frame) {
    return bytes.get(frame + 3) & 0xff;
  }

  private static int flags(ByteBuffer bytes, int frame) {
    return bytes.get(frame + 4) & 0xff;
  }

  private static int stream(ByteBuffer bytes, int frame) {
    return bytes.getInt(frame + 5) & Integer.MAX_VALUE;
  }
}
