package dev.ordeal.toxiproxy.proxy.internal.http2;

import dev.ordeal.toxiproxy.proxy.internal.ByteQueue;
import dev.ordeal.toxiproxy.proxy.internal.http2.Hpack.Field;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One direction of an HTTP/2 connection, in which frames can be forwarded, discarded and injected.
 * The output equals the input until the first header block is discarded or injected. The two ends'
 * compression tables differ from then on, so every later header block is encoded again.
 */
public final class FrameRelay {
  /** The error code of a stream that broke. Unlike REFUSED_STREAM, it allows no safe retry. */
  public static final int INTERNAL_ERROR = 0x2;

  /** The error code of a stream that is no longer needed. */
  public static final int CANCEL = 0x8;

  private static final ByteBuffer CLIENT_PREFACE =
      ByteBuffer.wrap("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

  /** The size that every receiver must accept. */
  private static final int MAX_PAYLOAD_BYTES = 16_384;

  /** An unassigned frame type, which every receiver must ignore. */
  private static final int IGNORED_TYPE = 0xee;

  private final Hpack hpack = HpackLoader.newHpack();
  private final FrameReader reader = new FrameReader(hpack);
  private final ByteQueue input = new ByteQueue();
  private final ByteQueue output = new ByteQueue();

  /** Injected frames that wait, because the sender's SETTINGS must come first. */
  private final ByteQueue waiting = new ByteQueue();

  private boolean awaitsPreface;
  private boolean hasSettings;
  private boolean encodesAgain;
  private int alreadySent;

  private FrameRelay(boolean awaitsPreface) {
    this.awaitsPreface = awaitsPreface;
  }

  /** Returns a relay for the client's bytes, which begin with the connection preface. */
  public static FrameRelay toServer() {
    return new FrameRelay(true);
  }

  /**
   * Returns a relay for the server's bytes.
   *
   * @param sent the server's first bytes, if they were forwarded before the protocol was known
   */
  public static FrameRelay toClient(ByteBuffer sent) {
    var relay = new FrameRelay(false);
    relay.alreadySent = sent.remaining();
    relay.add(sent);
    return relay;
  }

  /** Returns whether a client's first bytes announce HTTP/2. */
  public static boolean beginsPreface(ByteBuffer bytes) {
    int length = Math.min(bytes.remaining(), CLIENT_PREFACE.limit());
    return length >= "PRI *".length()
        && bytes.slice(bytes.position(), length).equals(CLIENT_PREFACE.slice(0, length));
  }

  /** Adds received bytes. */
  public void add(ByteBuffer bytes) {
    input.add(bytes);
  }

  /**
   * Returns the next complete frame, or null. The caller must forward or discard it.
   *
   * @throws ProtocolException if the input is not HTTP/2
   */
  public @Nullable Frame next() throws ProtocolException {
    ByteBuffer bytes = input.content();
    if (awaitsPreface && bytes.remaining() >= CLIENT_PREFACE.limit()) {
      if (!beginsPreface(bytes)) {
        throw new ProtocolException("the connection preface is wrong");
      }
      awaitsPreface = false;
      bytes.position(bytes.position() + CLIENT_PREFACE.limit());
      pass(CLIENT_PREFACE);
    }
    return awaitsPreface ? null : reader.read(bytes);
  }

  public void forward(Frame frame) {
    if (encodesAgain && Frame.hasHeaderBlock(frame.type())) {
      int flags = frame.flags() & (Frame.END_STREAM | Frame.PRIORITY);
      writeBlock(frame.type(), flags, frame.stream(), frame.prefix(), frame.fields());
    } else {
      pass(frame.bytes());
    }
    hasSettings = true;
    if (mayInject() && !waiting.isEmpty()) {
      output.add(waiting.drain());
    }
  }

  private void pass(ByteBuffer bytes) {
    int skipped = Math.min(alreadySent, bytes.remaining());
    alreadySent -= skipped;
    output.add(bytes.slice(bytes.position() + skipped, bytes.remaining() - skipped));
  }

  public void discard(Frame frame) {
    encodesAgain |= Frame.hasHeaderBlock(frame.type());
  }

  /** Injects a HEADERS frame. */
  public void headers(int stream, List<Field> fields, boolean endsMessage) {
    encodesAgain = true;
    int flags = endsMessage ? Frame.END_STREAM : 0;
    writeBlock(Frame.HEADERS, flags, stream, ByteBuffer.allocate(0), fields);
  }

  /** Injects an RST_STREAM frame. */
  public void reset(int stream, int errorCode) {
    write(Frame.RST_STREAM, 0, stream, number(errorCode));
  }

  /** Lets the receiver send this many more bytes on a stream, or on the connection if that is 0. */
  public void grant(int stream, int bytes) {
    if (bytes > 0) {
      write(Frame.WINDOW_UPDATE, 0, stream, number(bytes));
    }
  }

  /** Injects a frame whose only effect is that the connection is not idle. */
  public void keepAlive() {
    write(IGNORED_TYPE, 0, 0, ByteBuffer.allocate(0));
  }

  private static ByteBuffer number(int value) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(0, value);
  }

  private void writeBlock(int type, int flags, int stream, ByteBuffer prefix, List<Field> fields) {
    var payload = new ByteQueue();
    payload.add(prefix);
    payload.add(hpack.encode(fields));
    ByteBuffer all = payload.drain();
    int at = 0;
    do {
      int length = Math.min(MAX_PAYLOAD_BYTES, all.limit() - at);
      int ending = at + length == all.limit() ? Frame.END_HEADERS : 0;
      if (at == 0) {
        write(type, flags | ending, stream, all.slice(at, length));
      } else {
        write(Frame.CONTINUATION, ending, stream, all.slice(at, length));
      }
      at += length;
    } while (at < all.limit());
  }

  private void write(int type, int flags, int stream, ByteBuffer payload) {
    ByteBuffer header = ByteBuffer.allocate(Frame.HEADER_BYTES);
    header.putInt(payload.remaining() << Byte.SIZE | type).put((byte) flags).putInt(stream);
    ByteQueue queue = mayInject() ? output : waiting;
    queue.add(header.flip());
    queue.add(payload);
  }

  private boolean mayInject() {
    return hasSettings && alreadySent == 0;
  }

  /** Removes and returns the bytes for the receiver. */
  public ByteBuffer output() {
    input.trim();
    return output.drain();
  }

  /** Moves the input that is no complete frame to the output. */
  public void passRest() {
    pass(input.drain());
  }
}
