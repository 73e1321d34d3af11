package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call;
import java.util.Optional;

/** A connection or an HTTP/2 stream that stays silent or read-only after its fault is removed. */
interface Leftover {
  /**
   * A request that will get no response.
   *
   * @param isUndetectable whether TCP would have detected a real silence, but cannot detect this
   */
  record Pending(String protocol, Call call, Moment since, boolean isUndetectable) {}

  /** Returns the request to which the client may expect a prompt response. */
  default Optional<Pending> pending() {
    return Optional.empty();
  }

  /** Ends the client's input. A client that still reads then closes the connection. */
  default void hangUp() {
    reset();
  }

  void reset();
}
