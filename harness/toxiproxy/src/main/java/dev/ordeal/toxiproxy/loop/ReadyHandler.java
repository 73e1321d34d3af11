package dev.ordeal.toxiproxy.loop;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import org.apiguardian.api.API;

/**
 * Handles the readiness events of a channel that is registered with the event loop.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public interface ReadyHandler {
  /** Called when the channel is ready for at least one operation in the key's interest set. */
  void ready(SelectionKey key) throws IOException;

  /** Called when {@link #ready} has thrown. The handler must stop using the channel. */
  void failed(Exception cause);
}
