package dev.ordeal.checkers.models;

import dev.ordeal.checkers.models.internal.StringEntries;
import dev.ordeal.checkers.vocabulary.Form;
import dev.ordeal.checkers.vocabulary.Shape;
import dev.ordeal.checkers.vocabulary.Utterance;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The accepted input and output formats of operations on a key-value store of strings: {@code {key
 * value}}.
 */
final class StringShapes {
  private static final String KEY_FIELD = "key";
  private static final String VALUE_FIELD = "value";

  /** The key to read. */
  static final Shape KEY = new Shape("{key name}", (value, operation) -> key(value));

  /** A key and the string to write to it. */
  static final Shape ENTRY =
      new Shape("{key name, value string}", (value, operation) -> entry(value, false));

  /** A key and its current string, or nil. */
  static final Shape FOUND = new Shape("{key name, value string or nil}", StringShapes::found);

  private StringShapes() {}

  private static Form key(@Nullable Object value) {
    if (StringEntries.key(value) != null) {
      return Form.PLAIN;
    }
    if (value instanceof List<?> pair) {
      return pair.isEmpty() || pair.get(0) == null ? Form.UNREADABLE : meaning(pair.get(0), null);
    }
    return value == null || value instanceof Map ? Form.UNREADABLE : meaning(value, null);
  }

  private static Form entry(@Nullable Object value, boolean mayBeNil) {
    Object key = StringEntries.key(value);
    if (key == null) {
      return Form.UNREADABLE;
    }
    Object string = StringEntries.value(value);
    if (string == null && !mayBeNil) {
      // A deletion puts nothing.
      return meaning(key, "");
    }
    if (string instanceof String || string == null) {
      return Form.PLAIN;
    }
    return Form.unreadable("use the model register-store for values that are not strings");
  }

  /** Reads the result of a get, which may omit the key because the input already has it. */
  private static Form found(@Nullable Object value, Utterance operation) {
    if (value == null || value instanceof String || value instanceof Long) {
      Object key = StringEntries.key(operation.input());
      return meaning(key, value == null ? null : value.toString());
    }
    return entry(value, true);
  }

  private static Form meaning(@Nullable Object key, @Nullable Object value) {
    return Form.meaning(asMap(key, value));
  }

  private static Map<String, @Nullable Object> asMap(@Nullable Object key, @Nullable Object value) {
    var map = new LinkedHashMap<String, @Nullable Object>();
    map.put(KEY_FIELD, key);
    map.put(VALUE_FIELD, value);
    return map;
  }
}
