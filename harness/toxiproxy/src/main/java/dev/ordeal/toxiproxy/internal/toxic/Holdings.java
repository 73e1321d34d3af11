package dev.ordeal.toxiproxy.internal.toxic;

/**
 * Limits the memory that a proxy uses for buffering, by counting the buffered bytes of one link
 * (one direction of a connection). One link may buffer 32 MiB, and all links of a server together
 * may use a fixed share of the heap. A link stops reading when either limit is reached, but it may
 * always buffer its first 64 KiB. This class also counts the changes to the link's queues, which
 * shows whether a toxic made progress.
 */
public final class Holdings {
  /** The buffer limit of one link: 1,024 chunks of 32 KiB. */
  static final long LINK_BYTES = 32L << 20;

  private static final long FIRST_CHUNK = 64 << 10;

  /** The total number of bytes that one Toxiproxy server buffers for all its connections. */
  public static final class Total {
    private final long limit;
    private long bytes;

    /** Creates a server-wide count of buffered bytes, with the given limit in bytes. */
    public Total(long limit) {
      this.limit = limit;
    }
  }

  private final Total total;
  private long bytes;
  private long moves;

  /**
   * Creates the count of buffered bytes for one direction of a connection. Every change is also
   * applied to the server-wide {@code total}.
   */
  public Holdings(Total total) {
    this.total = total;
  }

  /** Records that bytes were added to a buffer. */
  public void add(int count) {
    bytes += count;
    total.bytes += count;
    moves++;
  }

  void remove(int count) {
    bytes -= count;
    total.bytes -= count;
    moves++;
  }

  /**
   * Subtracts bytes that were written directly from a queued chunk from the count of buffered
   * bytes. The chunk stays in its queue, so {@code moves()} does not increase.
   */
  public void shrink(int count) {
    bytes -= count;
    total.bytes -= count;
  }

  void moved() {
    moves++;
  }

  /**
   * Returns the number of changes to the link's queues so far. It increases whenever a chunk is
   * added or removed, or the end of the stream is marked.
   */
  public long moves() {
    return moves;
  }

  /** Returns the number of bytes that the link currently buffers. */
  public long bytes() {
    return bytes;
  }

  /** Returns whether the link may read more from its source. */
  public boolean roomForMore() {
    return bytes < FIRST_CHUNK || (bytes < LINK_BYTES && total.bytes < total.limit);
  }
}
