package dev.ordeal.systems.ring;

import dev.ordeal.systems.port.Bodies;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A value and the version under which it was written. The higher version wins, and no two writes
 * have the same version.
 *
 * @param number a counter or a timestamp; higher is newer
 * @param by the unique ID of the write, which breaks ties
 */
record VersionedValue(long number, long by, @Nullable Object value) {
  /** The value of a key that was never written. */
  static final VersionedValue NONE = new VersionedValue(0, 0, null);

  boolean newerThan(VersionedValue other) {
    return number != other.number ? number > other.number : by > other.by;
  }

  Map<String, @Nullable Object> body() {
    return Bodies.of("number", number, "by", by, "value", value);
  }

  static VersionedValue of(@Nullable Map<String, @Nullable Object> body) {
    return body == null
        ? NONE
        : new VersionedValue(
            Bodies.number(body, "number"), Bodies.number(body, "by"), body.get("value"));
  }

  /** Returns the version and value as text, for status responses. */
  String text() {
    return number + "." + by + ":" + value;
  }
}
