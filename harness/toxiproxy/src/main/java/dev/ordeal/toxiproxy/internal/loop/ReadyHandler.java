package dev.ordeal.toxiproxy.internal.loop;

import java.io.IOException;
import java.nio.channels.SelectionKey;

/** Handles the readiness events of a channel that is registered with the event loop. */
public interface ReadyHandler {
  /** Called when the channel is ready for at least one operation in the key's interest set. */
  void ready(SelectionKey key) throws IOException;

  /** Called when {@link #ready} has thrown. The handler must stop using the channel. */
  void failed(Exception cause);
}
