package dev.ordeal.toxiproxy.proxy.internal;

import java.nio.ByteBuffer;

/** A growable queue of bytes. */
public final class ByteQueue {
  private ByteBuffer content = ByteBuffer.allocate(0);

  /** Appends the remaining bytes of a buffer, without changing its position. */
  public void add(ByteBuffer more) {
    int count = more.remaining();
    if (content.capacity() - content.limit() < count) {
      content = ByteBuffer.allocate(2 * content.remaining() + count).put(content).flip();
    }
    int end = content.limit();
    content.limit(end + count).put(end, more, more.position(), count);
  }

  /** Returns the bytes. Reading from the buffer removes them, until more are added. */
  public ByteBuffer content() {
    return content;
  }

  /** Removes and returns all bytes, and gives up their memory. */
  public ByteBuffer drain() {
    ByteBuffer all = content;
    content = ByteBuffer.allocate(0);
    return all;
  }

  /** Gives up the memory if no bytes are left, so that an idle connection holds none. */
  public void trim() {
    if (isEmpty()) {
      drain();
    }
  }

  public boolean isEmpty() {
    return !content.hasRemaining();
  }
}
