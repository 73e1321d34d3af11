package dev.ordeal.systems.port;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Computes the CRC-32 of plain data (nested maps, lists and scalars), regardless of the order of
 * map entries.
 */
public final class Checksum {
  private final CRC32 sum = new CRC32();

  private Checksum() {}

  /**
   * Returns the checksum of a storage record and its key. Including the key detects a record that
   * is stored under the wrong key.
   */
  public static long of(String key, Map<?, ?> record) {
    var checksum = new Checksum();
    checksum.add(key);
    checksum.add(record);
    return checksum.sum.getValue();
  }

  /** Adds a value, prefixed with its type and length so that the encoding is unambiguous. */
  private void add(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      mark('{', map.size());
      new TreeMap<Object, @Nullable Object>(map)
          .forEach((name, field) -> {
            add(name);
            add(field);
          });
    } else if (value instanceof List<?> list) {
      mark('[', list.size());
      list.forEach(this::add);
    } else {
      byte[] text = String.valueOf(value).getBytes(StandardCharsets.UTF_8);
      mark(value instanceof String ? '"' : '=', text.length);
      sum.update(text);
    }
  }

  private void mark(char type, int length) {
    sum.update(type);
    for (int rest = length; rest != 0; rest >>>= Byte.SIZE) {
      sum.update(rest);
    }
    sum.update(0);
  }
}
