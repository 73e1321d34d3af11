package dev.ordeal.toxiproxy.toxic;

import java.nio.ByteBuffer;

/**
 * A piece of data in transit through a link.
 *
 * @param bytes the remaining bytes, which have one owner at a time
 * @param time the time of the read plus all delays applied since, in nanoseconds of the event loop
 */
public record Chunk(ByteBuffer bytes, long time) {
  /** Returns the number of remaining bytes. */
  public int size() {
    return bytes.remaining();
  }

  /** Removes the first {@code count} bytes and returns them as a new chunk. */
  Chunk split(int count) {
    int start = bytes.position();
    Chunk first = new Chunk(bytes.slice(start, count), time);
    bytes.position(start + count);
    return first;
  }

  /** Returns a chunk with the same bytes and the given time. */
  public Chunk at(long newTime) {
    return new Chunk(bytes, newTime);
  }
}
