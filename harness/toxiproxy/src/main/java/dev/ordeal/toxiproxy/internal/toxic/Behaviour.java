package dev.ordeal.toxiproxy.internal.toxic;

import java.util.Optional;

/**
 * The effect of one toxic, such as added latency, on one direction of a proxied connection. An
 * implementation buffers no bytes itself. Delayed data stays in the toxic's input queue, so no data
 * is lost when the toxic is removed.
 */
public interface Behaviour {
  /**
   * The value that {@link #run} returns if the toxic needs no timer. The toxic then runs again only
   * when its input queue receives data or its output queue has room.
   */
  long NEVER = Long.MAX_VALUE;

  /**
   * Moves the data that is due from the input queue to the output queue.
   *
   * @param now the event loop's time, in nanoseconds
   * @return the latest time at which to run again even if nothing changes, or {@link #NEVER}
   */
  long run(ChunkQueue in, ChunkQueue out, long now);

  /**
   * Applies new settings to the toxic. If the toxic is delaying a chunk of data, that chunk is
   * forwarded immediately.
   */
  void update(Attributes attributes, ChunkQueue in, ChunkQueue out, long now);

  /**
   * Returns how the connection's byte stream must end when this toxic is removed. A toxic that has
   * discarded data returns an ending here. Returns empty if the stream can continue.
   */
  default Optional<End> endWhenRemoved() {
    return Optional.empty();
  }
}
