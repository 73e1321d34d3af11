package dev.ordeal.toxiproxy.toxic;

/**
 * Tracks the bytes buffered by one link and by all links of a server. One link may buffer 32 MiB,
 * and all links together a share of the heap. A link stops reading at either limit, but may always
 * buffer its first 64 KiB. A counter of queue changes shows whether a toxic made progress.
 */
public final class Holdings {
  /** The buffer limit of one link: 1,024 chunks of 32 KiB. */
  static final long LINK_BYTES = 32L << 20;

  private static final long FIRST_CHUNK = 64 << 10;

  /** The bytes buffered by all links of one server. */
  public static final class Total {
    private final long limit;
    private long bytes;

    /** Creates a total with the given limit in bytes. */
    public Total(long limit) {
      this.limit = limit;
    }
  }

  private final Total total;
  private long bytes;
  private long moves;

  /** Creates the counter of one link, which also adds to the server's total. */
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

  /** Records that bytes of a chunk were written in place. This does not count as a queue change. */
  public void shrink(int count) {
    bytes -= count;
    total.bytes -= count;
  }

  void moved() {
    moves++;
  }

  /**
   * Returns a counter that increases whenever a queue of the link gains or loses a chunk, or ends.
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
