package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.proxy.ConnectionFaults.Active;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Delays one direction of a connection from a held message on, and keeps its order. */
final class HoldQueue {
  /** The memory of an entry without its data. */
  private static final int ENTRY_BYTES = 128;

  private record Entry(@Nullable Active holder, Runnable action, int bytes) {}

  private final Queue<Entry> entries = new ArrayDeque<>();
  private final ConnectionFaults faults;
  private final Connection connection;
  private boolean isDropped;
  private boolean isAbandoned;

  HoldQueue(Exchanges.Parts parts) {
    this.faults = parts.faults();
    this.connection = parts.connection();
  }

  boolean isOpen() {
    return entries.isEmpty() && !isDropped;
  }

  /** Returns whether something is held, and the client has not closed its connection. */
  boolean isAwaited() {
    return !entries.isEmpty() && !connection.isOver() && !connection.hasClientEnded();
  }

  /** Holds all that follows, until the fault is removed. */
  void hold(Active fault) {
    if (!fault.outlastsClose()) {
      fault.count();
    }
    fault.holds(this);
    add(new Entry(fault, () -> {}, ENTRY_BYTES));
  }

  /** Passes bytes on now, or a copy of them after what is held. */
  void pass(ByteBuffer bytes, Consumer<ByteBuffer> next) {
    if (!bytes.hasRemaining() || connection.isOver()) {
      return;
    } else if (isOpen()) {
      next.accept(bytes);
    } else {
      ByteBuffer copy = ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
      add(new Entry(null, () -> next.accept(copy), ENTRY_BYTES + copy.limit()));
    }
  }

  /** Runs an action now, or after what is held. */
  void then(Runnable action) {
    if (!isOpen()) {
      add(new Entry(null, action, ENTRY_BYTES));
    } else if (!connection.isOver()) {
      action.run();
    }
  }

  /** To stop reading instead of resetting would hide that the client has closed the connection. */
  private void add(Entry entry) {
    if (!isDropped && !connection.isOver()) {
      entries.add(entry);
      if (!faults.buffer(entry.bytes)) {
        connection.reset();
      }
    }
  }

  /** Passes on what precedes the first hold that is still active. */
  void release() {
    connection.noticeClosedClient();
    for (Entry next = entries.peek();
        next != null && (next.holder == null || next.holder.isRemoved());
        next = entries.peek()) {
      faults.buffer(-entries.remove().bytes);
      next.action.run();
    }
  }

  /**
   * Handles the end of the client's stream, and returns whether what is held will still be
   * delivered. The action then follows it.
   *
   * @param hasGivenUp false if the client may still wait for its response
   */
  boolean outlivesClient(Runnable end, boolean hasGivenUp) {
    Entry first = entries.peek();
    if (first == null || first.holder == null || !first.holder.outlastsClose()) {
      drop();
      return false;
    }
    if (hasGivenUp && !isAbandoned) {
      first.holder.count();
    }
    isAbandoned |= hasGivenUp;
    then(end);
    return true;
  }

  /** Discards what is held, and all that would follow it. */
  void drop() {
    isDropped |= !entries.isEmpty();
    entries.forEach(entry -> faults.buffer(-entry.bytes));
    entries.clear();
  }
}
