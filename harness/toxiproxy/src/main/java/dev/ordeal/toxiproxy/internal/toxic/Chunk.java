package dev.ordeal.toxiproxy.internal.toxic;

import java.nio.ByteBuffer;

/**
 * A piece of data on its way through a proxy, in one direction of a connection.
 *
 * @param bytes the bytes that have not been forwarded yet; the buffer has only one owner at a time
 * @param time the time at which the data was read, plus all delays that toxics have added, in
 *     nanoseconds on the event loop's clock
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
