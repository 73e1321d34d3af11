package dev.ordeal.toxiproxy.proxy.internal.sessions;

import dev.ordeal.toxiproxy.internal.model.Passed;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Follows a connection from its first byte if it carries PostgreSQL, Redis or MySQL, so that it can
 * be demoted at any later time.
 */
public final class DatabaseSession {
  private record Streams(Protocol protocol, MessageStream requests, MessageStream responses) {}

  private @Nullable Streams streams;
  private boolean hasData;
  private @Nullable Effects demotion;

  /** Creates the session of a connection that has carried no data. */
  public DatabaseSession() {}

  /** Returns why the connection cannot be demoted, or null if nothing is known to prevent that. */
  public @Nullable Passed unreadable() {
    if (streams == null) {
      return hasData ? Passed.UNPARSED : null;
    } else if (isOpaque()) {
      return streams.protocol.opacity();
    }
    return streams.requests.isForeign() || streams.responses.isForeign() ? Passed.UNPARSED : null;
  }

  /** Returns whether the session has switched to encryption or compression. */
  public boolean isOpaque() {
    return streams != null && streams.protocol.opacity() != null;
  }

  /** Makes the session read-only for good. */
  public void demote(Effects effects) {
    demotion = effects;
  }

  /** Returns what to forward for the client's bytes, or null to forward the bytes themselves. */
  public @Nullable ByteBuffer fromClient(ByteBuffer bytes) {
    if (!hasData && bytes.hasRemaining()) {
      byte first = bytes.get(bytes.position());
      follow(first == '*' ? new Redis() : first == 0 ? new Postgresql() : null);
    }
    if (streams == null) {
      return null;
    }
    if (demotion != null) {
      streams.requests.edit();
    }
    return streams.requests.filter(bytes);
  }

  /** Returns what to forward for the server's bytes, or null to forward the bytes themselves. */
  public @Nullable ByteBuffer fromServer(ByteBuffer bytes) {
    if (!hasData && bytes.hasRemaining()) {
      follow(Mysql.isGreeting(bytes.slice()) ? new Mysql() : null);
    }
    return streams == null ? null : streams.responses.filter(bytes);
  }

  private void follow(@Nullable Protocol protocol) {
    hasData = true;
    if (protocol == null) {
      return;
    }
    var responses =
        new MessageStream(
            protocol::responseLength,
            message -> protocol.response(message, message.isEditable() ? demotion : null));
    var requests =
        new MessageStream(
            protocol::requestLength,
            message ->
                protocol.request(
                    message, message.isEditable() && responses.edit() ? demotion : null));
    streams = new Streams(protocol, requests, responses);
  }

  public boolean isDemoted() {
    return demotion != null && unreadable() == null;
  }
}
