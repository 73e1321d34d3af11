package dev.ordeal.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serialises the values of a history's ops into one byte array, an {@link Arena}. Strings go into a
 * dictionary, and are numbered in the order of their first occurrence.
 */
final class ArenaWriter {
  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<String> strings = new ArrayList<>();
  private byte[] bytes = new byte[1024];
  private int size;

  int size() {
    return size;
  }

  int number(String string) {
    Integer known = numbers.putIfAbsent(string, strings.size());
    if (known == null) {
      strings.add(string);
      return strings.size() - 1;
    }
    return known;
  }

  String string(int number) {
    return strings.get(number);
  }

  void write(@Nullable Object value) {
    if (value == null) {
      put(Arena.NULL);
    } else if (value instanceof Boolean truth) {
      put(truth ? Arena.TRUE : Arena.FALSE);
    } else if (value instanceof Long number) {
      put(Arena.LONG);
      unsigned(Varint.fold(number));
    } else if (value instanceof Double number) {
      put(Arena.DOUBLE);
      fixed(Double.doubleToLongBits(number));
    } else if (value instanceof String string) {
      put(Arena.STRING);
      unsigned(number(string));
    } else if (value instanceof List<?> items && isOfLongs(items)) {
      writeLongs(items);
    } else if (value instanceof List<?> items) {
      put(Arena.LIST);
      unsigned(items.size());
      items.forEach(this::write);
    } else {
      writeMap((Map<?, ?>) value);
    }
  }

  private static boolean isOfLongs(List<?> items) {
    if (items.size() <= Arena.SHORT) {
      return false;
    }
    for (Object item : items) {
      if (!(item instanceof Long)) {
        return false;
      }
    }
    return true;
  }

  private void writeLongs(List<?> items) {
    long length = 0;
    for (Object item : items) {
      length += Varint.bytes(Varint.fold((Long) item));
    }
    put(Arena.LONGS);
    unsigned(items.size());
    unsigned(length);
    for (Object item : items) {
      unsigned(Varint.fold((Long) item));
    }
  }

  /**
   * Discards the bytes written since {@code from} if they equal those at {@code earlier}.
   *
   * @return the position of the copy that is kept
   */
  int once(int from, int earlier) {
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
    put(Arena.MAP);
    unsigned(map.size());
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      unsigned(number((String) entry.getKey()));
      write(entry.getValue());
    }
  }

  private void unsigned(long number) {
    long rest = number;
    while ((rest & ~0x7fL) != 0) {
      put((byte) (rest | 0x80));
      rest >>>= 7;
    }
    put((byte) rest);
  }

  private void fixed(long number) {
    for (int shift = 56; shift >= 0; shift -= 8) {
      put((byte) (number >>> shift));
    }
  }

  private void put(byte one) {
    if (size == bytes.length) {
      if (size == Integer.MAX_VALUE - 8) {
        throw new MalformedHistoryException(
            "the values of a history must not exceed 2 GiB in total: use shorter or fewer values");
      }
      bytes = Arrays.copyOf(bytes, (int) Math.min(Integer.MAX_VALUE - 8L, size * 2L));
    }
    bytes[size++] = one;
  }

  Arena finish() {
    return new Arena(Arrays.copyOf(bytes, size + Long.BYTES), strings.toArray(String[]::new));
  }
}
