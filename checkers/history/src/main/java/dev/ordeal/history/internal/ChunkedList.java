package dev.ordeal.history.internal;

import dev.ordeal.history.PlainData;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A list that shares its unchanged chunks with an earlier one. */
public final class ChunkedList extends PlainData.View {
  static final int CHUNK = 64;

  private final @Nullable Object[][] chunks;
  private final int size;
  private final int[] depths;
  private final int depth;

  /** Copies plain items. */
  ChunkedList(List<?> items, List<?> earlier) {
    size = items.size();
    chunks = new Object[(size + CHUNK - 1) / CHUNK][];
    depths = new int[chunks.length];
    for (int i = 0; i < chunks.length; i++) {
      var chunk = items.subList(i * CHUNK, Math.min(size, (i + 1) * CHUNK)).toArray();
      if (earlier instanceof ChunkedList old && old.has(i, chunk)) {
        chunks[i] = old.chunks[i];
        depths[i] = old.depths[i];
      } else {
        chunks[i] = chunk;
        depths[i] = PlainData.depthAbove(Arrays.asList(chunk));
      }
    }
    depth = Arrays.stream(depths).max().orElse(1);
  }

  private boolean has(int index, @Nullable Object[] chunk) {
    return index < chunks.length && Arrays.equals(chunks[index], chunk);
  }

  /** Returns whether this list begins with another. Shared chunks are not compared. */
  public boolean startsWith(ChunkedList prefix) {
    boolean matches = prefix.size <= size;
    for (int i = 0; matches && i < prefix.chunks.length; i++) {
      var its = prefix.chunks[i];
      matches =
          its.length == CHUNK
              ? Arrays.equals(chunks[i], its)
              : Arrays.equals(chunks[i], 0, its.length, its, 0, its.length);
    }
    return matches;
  }

  @Override
  public @Nullable Object get(int index) {
    return chunks[Objects.checkIndex(index, size) / CHUNK][index % CHUNK];
  }

  @Override
  public @Nullable Object[] toArray() {
    var all = new @Nullable Object[size];
    for (int i = 0; i < chunks.length; i++) {
      System.arraycopy(chunks[i], 0, all, i * CHUNK, chunks[i].length);
    }
    return all;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public int depth() {
    return depth;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ChunkedList that
        ? size == that.size && startsWith(that)
        : super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }
}
