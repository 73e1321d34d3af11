package dev.ordeal.history.internal;

import dev.ordeal.history.PlainData;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A lazy view of a list of longs in a history's packed storage ({@link Arena}). The list is decoded
 * when an item is first accessed. Testing whether one list is a prefix of another needs no
 * decoding, because equal numbers have equal bytes. Checkers need only that test for append-only
 * lists, which clients read many times.
 */
public final class LongList extends PlainData.View {
  private final Arena arena;
  private final int from;
  private final int to;
  private final int size;
  private long @Nullable [] items;

  /** Creates a view of {@code size} numbers in the given byte range. */
  LongList(Arena arena, int from, int to, int size) {
    this.arena = arena;
    this.from = from;
    this.to = to;
    this.size = size;
  }

  /** Returns the rest of this list after a prefix; empty if this list does not have that prefix. */
  public Optional<LongList> behind(LongList beginning) {
    int end = from + beginning.to - beginning.from;
    boolean isSame =
        end <= to
            && beginning.size <= size
            && arena.isSame(from, end, beginning.arena, beginning.from, beginning.to);
    return isSame
        ? Optional.of(new LongList(arena, end, to, size - beginning.size))
        : Optional.empty();
  }

  private long[] read() {
    // Two threads may both decode the list, with the same result.
    long[] read = items;
    if (read == null) {
      read = new long[size];
      var cursor = new Arena.Cursor(from);
      for (int i = 0; i < size; i++) {
        read[i] = arena.signed(cursor);
      }
      items = read;
    }
    return read;
  }

  @Override
  public Object get(int index) {
    return read()[index];
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public int depth() {
    return 1;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LongList that
        ? size == that.size && behind(that).isPresent()
        : super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }
}
