package dev.ordeal.history.internal;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serialises the values of a history's ops into one byte array, an {@link Arena}. Strings go into a
 * dictionary, and are numbered in the order of their first occurrence.
 *
 * <p>A parser can write a value piece by piece, without creating its objects.
 */
public final class ArenaWriter {
  private static final int MOST_BYTES = Integer.MAX_VALUE - 8;

  /** Room for a tag and a number, and for the padding that an {@link Arena} needs. */
  private static final int SPARE = 32;

  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<Object> shared = new ArrayList<>();
  private String[] strings = new String[16];
  private byte[] bytes = new byte[1024];
  private int size;

  /** Returns the position of the next value. */
  public int size() {
    return size;
  }

  public int number(String string) {
    Integer known = numbers.get(string);
    if (known != null) {
      return known;
    }
    int fresh = numbers.size();
    if (fresh == strings.length) {
      strings = Arrays.copyOf(strings, 2 * fresh);
    }
    strings[fresh] = string;
    numbers.put(string, fresh);
    return fresh;
  }

  public String string(int number) {
    return strings[number];
  }

  /** Writes a value, which must be plain data. */
  public void write(@Nullable Object value) {
    if (value == null) {
      put(Arena.NULL);
    } else if (value instanceof Boolean truth) {
      put(truth ? Arena.TRUE : Arena.FALSE);
    } else if (value instanceof Long number) {
      writeLong(number);
    } else if (value instanceof Double number) {
      put(Arena.DOUBLE);
      fixed(Double.doubleToLongBits(number));
    } else if (value instanceof String string) {
      tagged(Arena.STRING, number(string));
    } else if (value instanceof List<?> items) {
      writeList(items);
    } else {
      writeMap((Map<?, ?>) value);
    }
  }

  /** Writes a reference to the whole value of an op. */
  public void writeShared(List<?> value) {
    put(Arena.SHARED);
    unsigned(shared.size());
    shared.add(value);
  }

  /** Writes a whole number. */
  public void writeLong(long number) {
    tagged(Arena.LONG, Varint.fold(number));
  }

  /** Writes a range of an array as a list. Every list of only longs must be written this way. */
  public void writeLongs(long[] items, int from, int to) {
    if (to - from <= Arena.SHORT) {
      beginList(to - from);
      for (int i = from; i < to; i++) {
        writeLong(items[i]);
      }
      return;
    }
    long length = 0;
    for (int i = from; i < to; i++) {
      length += Varint.bytes(Varint.fold(items[i]));
    }
    put(Arena.LONGS);
    unsigned(to - from);
    unsigned(length);
    for (int i = from; i < to; i++) {
      unsigned(Varint.fold(items[i]));
    }
  }

  /** Begins a list, whose items must follow. */
  public void beginList(int items) {
    tagged(Arena.LIST, items);
  }

  /** Begins a map. For each entry, a {@linkplain #writeKey key} and a value must follow. */
  public void beginMap(int entries) {
    put(Arena.MAP);
    unsigned(entries);
  }

  /** Writes the key of a map's entry. */
  public void writeKey(String key) {
    unsigned(number(key));
  }

  /** Decodes the value at a position, and the error that follows it, as those of an op. */
  public Op read(int at, long time, int process, Op.Type type, String f) {
    var arena = new Arena(bytes, strings, shared);
    var cursor = new Arena.Cursor(at);
    return new Op(Op.UNPLACED, time, process, type, f, arena.read(cursor), arena.read(cursor));
  }

  /** Returns the error that follows the value at a position. */
  public @Nullable Object error(int at) {
    var arena = new Arena(bytes, strings, shared);
    return arena.read(new Arena.Cursor(arena.next(at)));
  }

  private void writeList(List<?> items) {
    if (items.size() > Arena.SHORT && items.stream().allMatch(Long.class::isInstance)) {
      writeLongs(items.stream().mapToLong(item -> (Long) item).toArray(), 0, items.size());
    } else {
      beginList(items.size());
      items.forEach(this::write);
    }
  }

  /**
   * Discards the bytes written since {@code from} if they equal those at {@code earlier}.
   *
   * @return the position of the copy that is kept
   */
  public int once(int from, int earlier) {
    int length = size - from;
    boolean isSame =
        earlier + length <= from
            && Arrays.equals(bytes, earlier, earlier + length, bytes, from, size);
    if (isSame) {
      Arrays.fill(bytes, from, size, Arena.NULL);
      size = from;
    }
    return isSame ? earlier : from;
  }

  private void writeMap(Map<?, ?> map) {
    beginMap(map.size());
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      writeKey((String) entry.getKey());
      write(entry.getValue());
    }
  }

  /** The previous write has left room for the tag. */
  private void tagged(byte tag, long number) {
    bytes[size++] = tag;
    unsigned(number);
  }

  private void unsigned(long number) {
    reserve();
    int at = size;
    long rest = number;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      bytes[at++] = (byte) (rest | 0x80);
    }
    bytes[at] = (byte) rest;
    size = at + 1;
  }

  private void fixed(long number) {
    for (int shift = 56; shift >= 0; shift -= 8) {
      put((byte) (number >>> shift));
    }
  }

  private void put(byte one) {
    reserve();
    bytes[size++] = one;
  }

  private void reserve() {
    if (bytes.length - size < SPARE) {
      grow();
    }
  }

  private void grow() {
    if (bytes.length == MOST_BYTES) {
      throw new MalformedHistoryException(
          "the values of a history must not exceed 2 GiB in total: use shorter or fewer values");
    }
    bytes = Arrays.copyOf(bytes, (int) Math.min(MOST_BYTES, bytes.length * 2L));
  }

  public Arena finish() {
    return new Arena(
        Arrays.copyOf(bytes, size + Long.BYTES),
        Arrays.copyOf(strings, numbers.size()),
        List.copyOf(shared));
  }
}
