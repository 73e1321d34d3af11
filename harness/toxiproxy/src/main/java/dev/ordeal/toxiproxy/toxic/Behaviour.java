package dev.ordeal.toxiproxy.toxic;

import java.util.Optional;

/**
 * The behaviour of one toxic on one link. It buffers no bytes itself: delayed data stays in its
 * input queue, so removing the toxic loses nothing.
 */
public interface Behaviour {
  /** The result of {@link #run} if it needs to run again only for new data or new space. */
  long NEVER = Long.MAX_VALUE;

  /**
   * Moves the data that is due from the input queue to the output queue.
   *
   * @param now the event loop's time, in nanoseconds
   * @return the latest time at which to run again even if nothing changes, or {@link #NEVER}
   */
  long run(ChunkQueue in, ChunkQueue out, long now);

  /** Applies new settings, and immediately releases the chunk that is being delayed. */
  void update(Attributes attributes, ChunkQueue in, ChunkQueue out, long now);

  /**
   * Returns how the stream must end when this toxic is removed, because it has discarded data.
   * Empty means that the stream continues.
   */
  default Optional<End> endWhenRemoved() {
    return Optional.empty();
  }
}
