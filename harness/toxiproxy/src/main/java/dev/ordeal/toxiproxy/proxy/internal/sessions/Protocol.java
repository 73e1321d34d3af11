package dev.ordeal.toxiproxy.proxy.internal.sessions;

import dev.ordeal.toxiproxy.internal.model.Passed;
import dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.Edit;
import dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.Message;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The state of one session in a database protocol. */
interface Protocol {
  /** Returns the length of the client's next message; see {@link MessageStream}. */
  long requestLength(ByteBuffer buffer);

  /** Returns the length of the server's next message. */
  long responseLength(ByteBuffer buffer);

  /**
   * Reads a message of the client.
   *
   * @param demotion null for a writable session; otherwise both directions can be edited
   */
  @Nullable Edit request(Message message, @Nullable Effects demotion);

  /** Reads a message of the server. */
  @Nullable Edit response(Message message, @Nullable Effects demotion);

  /** Returns the encryption or compression to which the session has switched, or null. */
  @Nullable Passed opacity();
}
