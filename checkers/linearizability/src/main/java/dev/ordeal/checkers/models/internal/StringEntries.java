package dev.ordeal.checkers.models.internal;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads an entry of a key-value store of strings, which is {@code {key value}} or {@code [key
 * value]}. Both are read in place, because converting a history takes longer than checking it.
 */
public final class StringEntries {
  private StringEntries() {}

  /** Returns the key of an entry, or null if it has none. */
  public static @Nullable Object key(@Nullable Object entry) {
    return field(entry, "key", 0);
  }

  /** Returns the value of an entry, or null if it has none. An integer stands for its digits. */
  public static @Nullable Object value(@Nullable Object entry) {
    Object value = field(entry, "value", 1);
    return value instanceof Long ? value.toString() : value;
  }

  private static @Nullable Object field(@Nullable Object entry, String name, int index) {
    if (entry instanceof List<?> pair) {
      return pair.size() == 2 ? pair.get(index) : null;
    }
    return entry instanceof Map<?, ?> map ? map.get(name) : null;
  }
}
