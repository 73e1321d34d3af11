package dev.ordeal.toxiproxy.internal.toxic;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A queue of data inside a proxy, waiting to be processed by a toxic or written to a socket. It
 * holds chunks of bytes, optionally followed by an end-of-stream marker.
 */
public final class ChunkQueue {
  private final Deque<Chunk> chunks = new ArrayDeque<>();
  private final Holdings holdings;
  private final int capacity;
  private @Nullable End end;

  /** Creates a queue that applies back pressure when it holds {@code capacity} chunks. */
  public ChunkQueue(Holdings holdings, int capacity) {
    this.holdings = holdings;
    this.capacity = capacity;
  }

  /**
   * Appends a chunk, even if the queue is full; callers that can wait check {@link #hasRoom()}
   * first. The chunk is dropped if the stream has ended.
   */
  public void add(Chunk chunk) {
    if (end == null) {
      chunks.add(chunk);
      holdings.add(chunk.size());
    }
  }

  /** Marks the end of the stream after the queued chunks. Only the first call has an effect. */
  public void end(End how) {
    if (end == null) {
      end = how;
      holdings.moved();
    }
  }

  /** Removes and returns the first chunk. The queue must not be empty. */
  public Chunk poll() {
    Chunk head = chunks.remove();
    holdings.remove(head.size());
    return head;
  }

  /** Removes and returns up to {@code count} bytes of the first chunk. */
  public Chunk take(long count) {
    Chunk head = chunks.element();
    if (count >= head.size()) {
      return poll();
    }
    holdings.remove((int) count);
    return head.split((int) count);
  }

  /** Returns the first chunk without removing it, or null if the queue is empty. */
  public @Nullable Chunk peek() {
    return chunks.peek();
  }

  /**
   * Updates the count of buffered bytes after the caller has consumed {@code count} bytes directly
   * from the first chunk's buffer, without removing the chunk from the queue.
   */
  public void consumed(int count) {
    holdings.shrink(count);
  }

  /** Discards all queued chunks. */
  public void clear() {
    while (!chunks.isEmpty()) {
      poll();
    }
  }

  /** Returns whether the queue holds no chunks. */
  public boolean isEmpty() {
    return chunks.isEmpty();
  }

  /** Returns whether the queue is below its capacity and the stream has not ended. */
  public boolean hasRoom() {
    return end == null && chunks.size() < capacity;
  }

  /** Returns whether {@link #end(End)} has been called. */
  public boolean ended() {
    return end != null;
  }

  /** Returns how the stream ends, or null if it has not ended. */
  public @Nullable End end() {
    return end;
  }

  /** Returns whether the queue is empty and the stream has ended. */
  public boolean atEnd() {
    return end != null && chunks.isEmpty();
  }

  /** Forwards as many chunks as fit and, once this queue is empty, the end of the stream. */
  public void passTo(ChunkQueue next) {
    passChunksTo(next);
    if (end != null && chunks.isEmpty()) {
      next.end(end);
    }
  }

  /** Forwards as many chunks as fit, but not the end of the stream. */
  void passChunksTo(ChunkQueue next) {
    while (!chunks.isEmpty() && next.hasRoom()) {
      next.add(poll());
    }
  }

  /** Forwards the first chunk even if the next queue is full. */
  void releaseHeadTo(ChunkQueue next) {
    if (!chunks.isEmpty()) {
      next.add(poll());
    }
  }

  /** Forwards all chunks and the end of the stream, even if the next queue is full. */
  public void flushTo(ChunkQueue next) {
    while (!chunks.isEmpty()) {
      next.add(poll());
    }
    if (end != null) {
      next.end(end);
    }
  }
}
