package dev.ordeal.harness.cluster.simulated;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Presents a record of a simulated disk as a file. The file has the bytes of the record's values in
 * order, but not its structure. Any content is therefore a valid record again: a changed byte
 * changes one value, and a truncation removes the last values.
 */
final class RecordBytes {
  private RecordBytes() {}

  static byte[] of(PlainMap record) {
    var out = new ByteArrayOutputStream();
    write(record, out);
    return out.toByteArray();
  }

  private static void write(@Nullable Object value, ByteArrayOutputStream out) {
    if (value instanceof Map<?, ?> map) {
      map.values().forEach(one -> write(one, out));
    } else if (value instanceof List<?> list) {
      list.forEach(one -> write(one, out));
    } else if (value instanceof String text) {
      var bytes = ByteBuffer.allocate(Character.BYTES * text.length());
      bytes.asCharBuffer().put(text);
      out.writeBytes(bytes.array());
    } else if (value instanceof Boolean bool) {
      // The parity decides, so that any flipped bit changes the value.
      out.write(bool ? 1 : 3);
    } else if (value instanceof Number number) {
      long bits =
          number instanceof Double real ? Double.doubleToLongBits(real) : number.longValue();
      out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(bits).array());
    }
  }

  /** Returns a record with the structure of another, and the values in some bytes. */
  static PlainMap parse(PlainMap former, byte[] bytes) {
    return PlainMap.copy(map(former, ByteBuffer.wrap(bytes)));
  }

  private static Map<Object, @Nullable Object> map(Map<?, ?> former, ByteBuffer in) {
    var map = new LinkedHashMap<Object, @Nullable Object>();
    for (Map.Entry<?, ?> field : former.entrySet()) {
      if (isPresent(field.getValue(), in)) {
        map.put(field.getKey(), read(field.getValue(), in));
      }
    }
    return map;
  }

  /** Returns false for a value that has been cut off, whose remains are skipped. */
  private static boolean isPresent(@Nullable Object former, ByteBuffer in) {
    if (former instanceof Number && in.remaining() < Long.BYTES) {
      in.position(in.limit());
    }
    if (in.hasRemaining()) {
      return true;
    }
    var bytes = new ByteArrayOutputStream();
    write(former, bytes);
    return bytes.size() == 0;
  }

  private static @Nullable Object read(@Nullable Object former, ByteBuffer in) {
    if (former instanceof Map<?, ?> map) {
      return map(map, in);
    } else if (former instanceof List<?> list) {
      var kept = new ArrayList<@Nullable Object>();
      for (int at = 0; at < list.size() && isPresent(list.get(at), in); at++) {
        kept.add(read(list.get(at), in));
      }
      return kept;
    } else if (former instanceof String text) {
      var bytes = new byte[Math.min(in.remaining(), Character.BYTES * text.length())];
      in.get(bytes);
      return ByteBuffer.wrap(bytes).asCharBuffer().toString();
    } else if (former instanceof Boolean) {
      return Integer.bitCount(in.get() & 0xff) % 2 == 1;
    } else if (former instanceof Double) {
      double real = in.getDouble();
      // A record cannot hold the other values.
      return Double.isFinite(real) ? real : Double.MAX_VALUE;
    }
    return former == null ? null : (Object) in.getLong();
  }
}
