package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.internal.loop.Timer;
import dev.ordeal.toxiproxy.internal.toxic.Behaviour;
import dev.ordeal.toxiproxy.internal.toxic.Chain;
import dev.ordeal.toxiproxy.internal.toxic.Chunk;
import dev.ordeal.toxiproxy.internal.toxic.ChunkQueue;
import dev.ordeal.toxiproxy.internal.toxic.End;
import dev.ordeal.toxiproxy.internal.toxic.Holdings;
import dev.ordeal.toxiproxy.internal.toxic.Toxic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a proxied TCP connection. It reads from one socket, passes the data through its
 * chain of toxics, and writes to the other socket. Its buffering is bounded: it stops reading when
 * the chain is full. Without toxics, data is written directly from the read buffer. If the socket
 * does not accept all the data, the link keeps that buffer, and the event loop continues with
 * another buffer.
 */
final class Link implements Outlet {
  /** Reads per turn, so that one fast sender does not starve the others. */
  private static final int READS_PER_TURN = 4;

  /** Toxiproxy's chunk size, the unit of packet loss, slicing and queue lengths. */
  private static final int CHUNK_BYTES = 32 << 10;

  private final EventLoop loop;
  private final Peer source;
  private final Peer sink;
  private final LinkBytes bytes;
  private final boolean keepEnds;
  private final Holdings holdings;
  private final ChunkQueue outbox;
  private final Chain chain;
  private final Consumer<Link> whenOver;
  private @Nullable ByteBuffer leftover;
  private @Nullable Timer timer;
  private @Nullable End ending;
  private boolean inputEnded;
  private boolean sourceEnded;

  /** The bytes that this link was given to forward, which a connection fault may have edited. */
  private long accepted;

  /**
   * Creates a link without toxics.
   *
   * @param keepEnds whether every end except that of a complete stream is a reset
   * @param whenOver called once, when the last byte has been written or discarded
   */
  Link(
      Resources resources,
      Peer source,
      Peer sink,
      LinkBytes bytes,
      boolean keepEnds,
      Consumer<Link> whenOver) {
    this.loop = resources.loop();
    this.source = source;
    this.sink = sink;
    this.bytes = bytes;
    this.keepEnds = keepEnds;
    this.whenOver = whenOver;
    this.holdings = new Holdings(resources.holdings());
    this.outbox = new ChunkQueue(holdings, 1);
    this.chain = new Chain(holdings, outbox);
  }

  void add(Toxic toxic, SplittableRandom random) {
    chain.add(toxic, random, loop.now());
    pump();
  }

  void update(Toxic toxic) {
    chain.update(toxic, loop.now());
    pump();
  }

  void remove(String toxic) {
    chain.remove(toxic);
    pump();
  }

  /**
   * Called when the source has data or has reached the end of its stream.
   *
   * @param reader receives the data, and passes it to {@link #take} or {@link #send}
   * @param atEnd receives the end of the stream, and passes it to {@link #endInput}
   */
  void readable(Consumer<ByteBuffer> reader, Consumer<End> atEnd) {
    for (int i = 0; i < READS_PER_TURN && !inputEnded && !sourceEnded; i++) {
      ByteBuffer buffer = loop.readBuffer().clear();
      if (!chain.isEmpty()) {
        buffer.limit(CHUNK_BYTES);
      }
      int count = read(buffer, atEnd);
      if (count <= 0) {
        return;
      }
      bytes.received(count);
      boolean full = !buffer.hasRemaining();
      reader.accept(buffer.flip());
      if (!full || !hasRoom()) {
        return;
      }
    }
  }

  /** Treats a read error as the end of the input. Data read before it is still delivered. */
  private int read(ByteBuffer buffer, Consumer<End> atEnd) {
    try {
      int count = source.read(buffer);
      if (count < 0) {
        endSource(End.FINISHED, atEnd);
      }
      return count;
    } catch (IOException e) {
      endSource(keepEnds ? End.RESET : End.FINISHED, atEnd);
      return -1;
    }
  }

  private void endSource(End how, Consumer<End> atEnd) {
    sourceEnded = true;
    source.wantRead(false);
    atEnd.accept(how);
  }

  @Override
  public void send(ByteBuffer piece) {
    if (piece.hasRemaining() && !inputEnded) {
      accepted += piece.remaining();
      chain.inlet().add(copy(piece));
      pump();
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // Only the read buffer itself can be borrowed.
  public void take(ByteBuffer buffer) {
    if (inputEnded) {
      return;
    }
    accepted += buffer.remaining();
    if (buffer == loop.readBuffer() && chain.isEmpty() && outbox.isEmpty() && leftover == null) {
      writeThrough(buffer);
    } else {
      chain.inlet().add(copy(buffer));
      pump();
    }
  }

  private Chunk copy(ByteBuffer buffer) {
    byte[] copy = new byte[buffer.remaining()];
    buffer.get(copy);
    return new Chunk(ByteBuffer.wrap(copy), loop.now());
  }

  private void writeThrough(ByteBuffer buffer) {
    try {
      bytes.sent(sink.write(buffer));
    } catch (IOException e) {
      abort(End.CLOSED);
      return;
    }
    if (buffer.hasRemaining()) {
      if (buffer.remaining() > CHUNK_BYTES && loop.keepReadBuffer()) {
        leftover = buffer;
        holdings.add(buffer.remaining());
      } else {
        outbox.add(copy(buffer));
      }
      arrange(Behaviour.NEVER);
    }
  }

  @Override
  public void endInput(End how) {
    if (!inputEnded) {
      inputEnded = true;
      chain.inlet().end(how);
      pump();
    }
  }

  /** Ends the link immediately, discarding buffered data. */
  void abort(End how) {
    finish(how);
  }

  /** Moves all data that can move now, and schedules the next call. */
  void pump() {
    if (ending != null) {
      return;
    }
    long wake;
    long before;
    do {
      before = holdings.moves();
      wake = chain.sweep(loop.now());
      if (!flush()) {
        abort(End.CLOSED);
        return;
      }
    } while (holdings.moves() != before);
    End end = outbox.end();
    if (end != null && outbox.isEmpty() && leftover == null) {
      finish(end);
    } else {
      arrange(wake);
    }
  }

  private void arrange(long wake) {
    wakeAt(wake);
    source.wantRead(!inputEnded && !sourceEnded && hasRoom());
    sink.wantWrite(leftover != null || !outbox.isEmpty());
  }

  /** Writes as much as the socket accepts. Returns false if the write failed. */
  private boolean flush() {
    try {
      if (!flushLeftover()) {
        return true;
      }
      for (Chunk head = outbox.peek(); head != null; head = outbox.peek()) {
        int count = sink.write(head.bytes());
        bytes.sent(count);
        outbox.consumed(count);
        if (head.size() > 0) {
          return true;
        }
        outbox.poll();
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Writes the rest of the borrowed read buffer, and returns whether it is now empty. */
  private boolean flushLeftover() throws IOException {
    if (leftover == null) {
      return true;
    }
    int count = sink.write(leftover);
    bytes.sent(count);
    holdings.shrink(count);
    if (leftover.hasRemaining()) {
      return false;
    }
    loop.giveBack(leftover);
    leftover = null;
    return true;
  }

  @Override
  public boolean hasRoom() {
    return leftover == null && chain.inlet().hasRoom() && holdings.roomForMore();
  }

  private void wakeAt(long due) {
    if (due == Behaviour.NEVER || (timer != null && timer.due() <= due)) {
      return;
    }
    if (timer != null) {
      timer.cancel();
    }
    timer = loop.at(due, this::wake);
  }

  private void wake() {
    timer = null;
    pump();
  }

  private void finish(End how) {
    if (ending == null) {
      ending = keepEnds && !isComplete(how) ? End.RESET : how;
      inputEnded = true;
      if (timer != null) {
        timer.cancel();
      }
      if (leftover != null) {
        holdings.shrink(leftover.remaining());
        loop.giveBack(leftover);
        leftover = null;
      }
      chain.clear();
      // The sockets may stay open for the other direction, and would be ready for ever.
      source.wantRead(false);
      sink.wantWrite(false);
      whenOver.accept(this);
    }
  }

  /** Returns whether the sender ended the stream, and no toxic has discarded any of its data. */
  private boolean isComplete(End how) {
    return how == End.FINISHED && bytes.sent() == accepted;
  }

  boolean over() {
    return ending != null;
  }

  /** Returns how the link ended, or null if it is still open. */
  @Nullable End ending() {
    return ending;
  }

  /** Returns the number of bytes read but not yet written. */
  long held() {
    return holdings.bytes();
  }
}
