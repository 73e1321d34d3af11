package dev.ordeal.toxiproxy.proxy.internal.requests;

import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.FOREIGN;
import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.INCOMPLETE;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** A protocol whose messages announce their lengths. Only the start of a long message is read. */
abstract class FramedDialect extends Dialect {
  private final MessageStream requests = stream(client, true, this::request);
  private final MessageStream responses = stream(server, false, this::response);
  private long length;
  private long received;

  FramedDialect(String protocol) {
    super(protocol);
  }

  /** Returns the length of the next message; see {@link MessageStream}. */
  abstract long length(ByteBuffer buffer, boolean isOfClient);

  abstract void request(ByteBuffer message);

  abstract void response(ByteBuffer message);

  private MessageStream stream(Cursor cursor, boolean isOfClient, Consumer<ByteBuffer> reader) {
    return MessageStream.observing(
        buffer -> length = length(buffer, isOfClient),
        message -> {
          reader.accept(message);
          cursor.message += length;
        });
  }

  /** Returns the length of a message that has an integer at an index, and more bytes than that. */
  static long prefixed(ByteBuffer buffer, int at, long more) {
    return buffer.limit() < at + Integer.BYTES
        ? INCOMPLETE
        : buffer.getInt(at) < 0 ? FOREIGN : buffer.getInt(at) + more;
  }

  @Override
  final boolean fromClient(ByteBuffer bytes) {
    received += bytes.remaining();
    requests.filter(bytes);
    return !requests.isForeign();
  }

  @Override
  final boolean fromServer(ByteBuffer bytes) {
    responses.filter(bytes);
    return !responses.isForeign();
  }

  /** Returns whether the client has sent more after the current message, in the same read. */
  final boolean isFollowed() {
    return client.message + length < received;
  }

  static Call shared(String name, Role role) {
    return new Call(name, role, Wait.SHARED);
  }

  static Call oneWay(String name, Role role) {
    return new Call(name, role, Wait.NONE);
  }

  static int littleEndian(ByteBuffer message, int at) {
    return Integer.reverseBytes(message.getInt(at));
  }
}
