package dev.ordeal.toxiproxy.proxy.internal.sessions;

import dev.ordeal.toxiproxy.proxy.internal.ByteQueue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Splits one direction of a connection into messages. It only observes them until it is told to
 * {@link #edit}. From then on it holds back an incomplete message, and may replace messages.
 */
public final class MessageStream {
  /** The length of a message whose header is incomplete. */
  public static final long INCOMPLETE = 0;

  /** The length of a message that does not belong to the protocol. */
  public static final long FOREIGN = -1;

  /** How much of a message is examined. */
  static final int EXAMINED = 16 << 10;

  /**
   * A message.
   *
   * @param start its first {@link #EXAMINED} bytes
   * @param isEditable whether a replacement takes effect
   */
  record Message(ByteBuffer start, boolean isWhole, boolean isEditable) {
    /** Returns the bytes, one character each. */
    String text() {
      return StandardCharsets.ISO_8859_1.decode(start.duplicate()).toString();
    }
  }

  /**
   * What is forwarded in place of a message.
   *
   * @param text bytes, one character each
   * @param keepsMessage whether the message follows the text
   */
  record Edit(String text, boolean keepsMessage) {
    static Edit replacement(String text) {
      return new Edit(text, false);
    }
  }

  private final ToLongFunction<ByteBuffer> length;
  private final Function<Message, @Nullable Edit> reader;
  private final ByteQueue incomplete = new ByteQueue();
  private long restOfMessage;
  private boolean dropsRest;
  private boolean isEditing;
  private boolean isForeign;

  /**
   * Creates a stream that is at the start of a message.
   *
   * @param length returns the length of the message at the start of a buffer
   * @param reader is called once for each message, and returns null to forward it unchanged
   */
  MessageStream(ToLongFunction<ByteBuffer> length, Function<Message, @Nullable Edit> reader) {
    this.length = length;
    this.reader = reader;
  }

  /** Returns a stream that passes the first {@link #EXAMINED} bytes of each message to a reader. */
  public static MessageStream observing(
      ToLongFunction<ByteBuffer> length, Consumer<ByteBuffer> reader) {
    return new MessageStream(
        length,
        message -> {
          reader.accept(message.start());
          return null;
        });
  }

  /** Begins to edit, unless a part of a message was forwarded. Returns whether it edits. */
  boolean edit() {
    isEditing |= incomplete.isEmpty();
    return isEditing && !isForeign;
  }

  /** Returns whether the data has turned out not to belong to the protocol. */
  public boolean isForeign() {
    return isForeign;
  }

  /** Returns what to forward for these bytes, or null to forward the bytes themselves. */
  public @Nullable ByteBuffer filter(ByteBuffer bytes) {
    if (isForeign) {
      return null;
    }
    ByteBuffer rest = bytes.duplicate();
    if (!incomplete.isEmpty()) {
      incomplete.add(bytes);
      rest = incomplete.drain();
    }
    ByteQueue out = isEditing ? new ByteQueue() : null;
    while (rest.hasRemaining() && (restOfMessage > 0 || begin(rest.slice(), out))) {
      int count = (int) Math.min(restOfMessage, rest.remaining());
      if (out != null && !dropsRest) {
        out.add(rest.slice(rest.position(), count));
      }
      rest.position(rest.position() + count);
      restOfMessage -= count;
    }
    if (!isForeign) {
      incomplete.add(rest);
    } else if (out != null) {
      out.add(rest);
    }
    return out == null ? null : out.drain();
  }

  /** Reads the message at the start of a buffer, and returns whether enough of it has arrived. */
  private boolean begin(ByteBuffer buffer, @Nullable ByteQueue out) {
    long total = length.applyAsLong(buffer);
    isForeign = total < 0 || (total == INCOMPLETE && buffer.remaining() > EXAMINED);
    int examined = (int) Math.min(total, EXAMINED);
    if (total <= 0 || buffer.remaining() < examined) {
      return false;
    }
    Edit edit =
        reader.apply(new Message(buffer.slice(0, examined), total == examined, out != null));
    if (out != null && edit != null) {
      out.add(StandardCharsets.ISO_8859_1.encode(edit.text()));
    }
    restOfMessage = total;
    dropsRest = out != null && edit != null && !edit.keepsMessage();
    return true;
  }
}
