package dev.ordeal.history;

import dev.ordeal.history.internal.ChunkedList;
import dev.ordeal.history.internal.LongList;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Defines the values that a history may contain: null, booleans, longs, doubles, strings, and
 * immutable lists and string-keyed maps of these. They are the values that JSON can represent.
 */
public final class PlainData {

  /**
   * The maximum nesting depth of lists and maps. Every supported format can represent this depth.
   */
  public static final int MAX_DEPTH = 64;

  private PlainData() {}

  /**
   * Converts a value to plain data. Smaller integer types become longs, floats become doubles, enum
   * constants become their names, and collections become lists. An integer that does not fit into a
   * long becomes its exact decimal string.
   *
   * @throws IllegalArgumentException if the value, or any part of it, cannot be converted
   */
  public static @Nullable Object of(@Nullable Object value) {
    if (value == null
        || value instanceof Long
        || value instanceof Boolean
        || value instanceof Plain) {
      return value;
    }
    if (value instanceof String string) {
      return text(string);
    }
    if (value instanceof Integer || value instanceof Short || value instanceof Byte) {
      return ((Number) value).longValue();
    }
    if (value instanceof Double || value instanceof Float) {
      return finite(((Number) value).doubleValue());
    }
    if (value instanceof BigInteger whole) {
      return whole.bitLength() < Long.SIZE ? (Object) whole.longValue() : whole.toString();
    }
    if (value instanceof BigDecimal decimal && decimal.scale() == 0) {
      return of(decimal.unscaledValue());
    }
    if (value instanceof Enum<?> constant) {
      return constant.name();
    }
    if (value instanceof Map<?, ?> map) {
      return ofMap(map);
    }
    if (value instanceof Collection<?> items) {
      return ofItems(items);
    }
    throw new IllegalArgumentException(
        "a value of type "
            + value.getClass().getName()
            + " is not plain data: use null, booleans, numbers, strings, lists and maps of these");
  }

  /** Replaces unpaired surrogates with U+FFFD, because UTF-8 cannot encode them. */
  static String text(String string) {
    for (int i = 0; i < string.length(); i++) {
      if (Character.isSurrogate(string.charAt(i))) {
        return string
            .codePoints()
            .map(point -> point >= 0xd800 && point <= 0xdfff ? 0xfffd : point)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString();
      }
    }
    return string;
  }

  private static Double finite(double number) {
    if (Double.isFinite(number)) {
      return number;
    }
    throw new IllegalArgumentException(number + " is not plain data: a number must be finite");
  }

  private static List<@Nullable Object> ofItems(Collection<?> items) {
    var plain = items.toArray(new @Nullable Object[0]);
    for (int i = 0; i < plain.length; i++) {
      plain[i] = of(plain[i]);
    }
    return list(plain);
  }

  /**
   * Wraps an array of plain items without copying it. The caller must not change it afterwards.
   *
   * @hidden
   */
  public static List<@Nullable Object> list(@Nullable Object[] plainItems) {
    int deepest = 0;
    for (Object item : plainItems) {
      deepest = Math.max(deepest, depth(item));
    }
    return new PlainList(plainItems, checked(deepest) + 1);
  }

  /**
   * Returns the rest of {@code list} after the prefix {@code beginning}, or empty if the list does
   * not have that prefix. If both are large lists of numbers from the same history, they are
   * compared in their packed form, without decoding the prefix.
   */
  public static Optional<List<?>> behind(List<?> list, List<?> beginning) {
    if (list instanceof LongList longs && beginning instanceof LongList first) {
      return longs.behind(first).map(rest -> rest);
    }
    boolean matches =
        list instanceof ChunkedList whole && beginning instanceof ChunkedList prefix
            ? whole.startsWith(prefix)
            : list.size() >= beginning.size()
                && list.subList(0, beginning.size()).equals(beginning);
    return matches ? Optional.of(list.subList(beginning.size(), list.size())) : Optional.empty();
  }

  /**
   * Wraps a map of plain values without copying it. The caller must not change it afterwards.
   *
   * @hidden
   */
  public static Map<String, @Nullable Object> map(Map<String, @Nullable Object> plainEntries) {
    return new PlainMap(plainEntries, depthAbove(plainEntries.values()));
  }

  /**
   * @hidden
   */
  public static int depthAbove(Collection<@Nullable Object> items) {
    int deepest = 0;
    for (Object item : items) {
      deepest = Math.max(deepest, depth(item));
    }
    return checked(deepest) + 1;
  }

  /**
   * @hidden
   */
  public static int depth(@Nullable Object item) {
    // A failing test for an interface is slow, so the common scalars are excluded first.
    boolean isScalar = item instanceof Long || item instanceof String;
    return !isScalar && item instanceof Plain plain ? plain.depth() : 0;
  }

  private static int checked(int depth) {
    if (depth >= MAX_DEPTH) {
      throw new IllegalArgumentException(
          "a value is nested deeper than " + MAX_DEPTH + " lists and maps: flatten it");
    }
    return depth;
  }

  private static Map<String, @Nullable Object> ofMap(Map<?, ?> map) {
    var plain = new LinkedHashMap<String, @Nullable Object>();
    map.forEach((key, item) -> {
      if (!(key instanceof String name)) {
        throw new IllegalArgumentException("a map key must be a string, but was " + key);
      }
      plain.put(text(name), of(item));
    });
    return map(plain);
  }

  /** Marks a collection that is already validated, so that it is not traversed again. */
  private interface Plain {
    /** Returns the nesting depth of lists and maps, from 1. */
    int depth();
  }

  /**
   * A plain list that decodes its items on access.
   *
   * @hidden
   */
  public abstract static class View extends java.util.AbstractList<@Nullable Object>
      implements Plain, java.util.RandomAccess {
    @Override
    public int depth() {
      return depthAbove(this);
    }
  }

  private static final class PlainList extends java.util.AbstractList<@Nullable Object>
      implements Plain, java.util.RandomAccess {
    private final @Nullable Object[] items;
    private final int depth;

    PlainList(@Nullable Object[] items, int depth) {
      this.items = items;
      this.depth = depth;
    }

    @Override
    public int depth() {
      return depth;
    }

    @Override
    public @Nullable Object get(int index) {
      return items[index];
    }

    @Override
    public int size() {
      return items.length;
    }
  }

  private static final class PlainMap extends java.util.AbstractMap<String, @Nullable Object>
      implements Plain {
    private final Map<String, @Nullable Object> entries;
    private final int depth;

    PlainMap(Map<String, @Nullable Object> entries, int depth) {
      this.entries = entries;
      this.depth = depth;
    }

    @Override
    public int depth() {
      return depth;
    }

    @Override
    public java.util.Set<Map.Entry<String, @Nullable Object>> entrySet() {
      return Collections.unmodifiableMap(entries).entrySet();
    }

    @Override
    public @Nullable Object get(Object key) {
      return entries.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
      return entries.containsKey(key);
    }
  }
}
