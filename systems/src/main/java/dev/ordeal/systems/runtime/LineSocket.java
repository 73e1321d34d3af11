package dev.ordeal.systems.runtime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends and receives lines of text over a non-blocking socket.
 *
 * <p>Both directions are bounded. A line longer than {@link #LONGEST_LINE} bytes closes the
 * connection, and new lines are dropped while {@link #MOST_QUEUED} lines are waiting to be sent.
 */
final class LineSocket {
  static final int LONGEST_LINE = 1 << 20;
  static final int MOST_QUEUED = 1_000;

  /** The maximum number of lines that are collected before they are written together. */
  private static final int TOGETHER = 64;

  private final EventLoop loop;
  private final SocketChannel channel;
  private final SelectionKey key;
  private final ByteBuffer incoming;
  private final Deque<ByteBuffer> queued = new ArrayDeque<>();
  private byte[] unfinished = new byte[1024];
  private int unfinishedLength;
  private boolean flushing;

  /** Wraps a channel whose key is registered with the loop. */
  LineSocket(EventLoop loop, SocketChannel channel, SelectionKey key, ByteBuffer incoming) {
    this.loop = loop;
    this.channel = channel;
    this.key = key;
    this.incoming = incoming;
  }

  /** Queues a line, which includes its terminator, for sending. Drops it if the queue is full. */
  void send(byte[] line) throws IOException {
    if (queued.size() >= MOST_QUEUED) {
      return;
    }
    queued.add(ByteBuffer.wrap(line));
    if (queued.size() % TOGETHER == 0) {
      flush();
    } else if (!flushing) {
      flushing = true;
      loop.beforeWaiting(this::flushLines);
    }
  }

  private void flushLines() {
    flushing = false;
    try {
      flush();
    } catch (IOException e) {
      // The socket's handler will get the same error and handle it.
      if (key.isValid()) {
        key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
      }
    }
  }

  void flush() throws IOException {
    channel.write(queued.toArray(ByteBuffer[]::new));
    queued.removeIf(line -> !line.hasRemaining());
    int interest = SelectionKey.OP_READ | (queued.isEmpty() ? 0 : SelectionKey.OP_WRITE);
    if (key.interestOps() != interest) {
      key.interestOps(interest);
    }
  }

  /**
   * Passes each complete line that has arrived to the consumer, without its terminator.
   *
   * @throws IOException if the connection is lost or closed, or a line is too long
   */
  void receive(Consumer<byte[]> lines) throws IOException {
    incoming.clear();
    if (channel.read(incoming) < 0) {
      throw new IOException("the other side closed the connection");
    }
    incoming.flip();
    int from = unfinishedLength;
    keep(incoming);
    for (byte[] line : takeLines(from)) {
      requireShort(line.length);
      lines.accept(line);
    }
    requireShort(unfinishedLength);
  }

  private static void requireShort(int length) throws IOException {
    if (length > LONGEST_LINE) {
      throw new IOException("a line is longer than " + LONGEST_LINE + " bytes");
    }
  }

  /**
   * Removes and returns the complete lines from the buffer, searching for terminators from the
   * given offset.
   */
  private List<byte[]> takeLines(int from) {
    var lines = new ArrayList<byte[]>();
    int begin = 0;
    for (int at = from; at < unfinishedLength; at++) {
      if (unfinished[at] == '\n') {
        lines.add(Arrays.copyOfRange(unfinished, begin, at));
        begin = at + 1;
      }
    }
    unfinishedLength -= begin;
    System.arraycopy(unfinished, begin, unfinished, 0, unfinishedLength);
    return lines;
  }

  private void keep(ByteBuffer more) {
    int length = unfinishedLength + more.remaining();
    if (length > unfinished.length) {
      unfinished = Arrays.copyOf(unfinished, Math.max(length, 2 * unfinished.length));
    }
    more.get(unfinished, unfinishedLength, more.remaining());
    unfinishedLength = length;
  }

  void close() {
    key.cancel();
    EventLoop.closeQuietly(channel);
  }
}
