package dev.ordeal.history.internal;

import dev.ordeal.history.Op;
import dev.ordeal.history.PlainData;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the latest long result of each function, and finds the {@link Delta} of the next one. A
 * result is long if it is a long list, or a tuple that has one. This class is mutable.
 */
public final class LongResults {
  /** A delta nests its items at most this much deeper than the value does. */
  private static final int NESTING = 4;

  private final Map<String, Op> latest = new HashMap<>();

  public static boolean isLong(Op op) {
    if (op.type() != Op.Type.OK || !(op.value() instanceof List<?> items)) {
      return false;
    }
    boolean isLong = isLongList(items);
    for (int i = 0; items.size() <= Arena.SHORT && i < items.size(); i++) {
      isLong |= isLongList(items.get(i));
    }
    return isLong;
  }

  private static boolean isLongList(@Nullable Object value) {
    return !(value instanceof Long)
        && value instanceof List<?> items
        && items.size() >= ChunkedList.CHUNK;
  }

  /** Remembers a long result, which must have its index. */
  public void add(Op result) {
    latest.put(result.f(), result);
  }

  /** Returns the value of a function's next result. */
  public List<?> apply(String f, Delta delta) {
    Op base = latest.get(f);
    return delta.appliedTo(base != null && base.index() == delta.base() ? base.value() : null);
  }

  /** Returns the delta of a long result, unless that would save little. */
  public Optional<Delta> delta(Op result) {
    Op base = latest.get(result.f());
    return base == null || PlainData.depth(result.value()) > PlainData.MAX_DEPTH - NESTING
        ? Optional.empty()
        : parts(base.value(), result.value()).map(parts -> new Delta(base.index(), parts));
  }

  private static Optional<List<?>> parts(@Nullable Object earlier, @Nullable Object value) {
    if (!(earlier instanceof List<?> old && value instanceof List<?> items)) {
      return Optional.empty();
    }
    return isLongList(items) ? ofRows(old, items) : ofTuple(old, items);
  }

  private static Optional<List<?>> ofTuple(List<?> old, List<?> items) {
    var parts = new ArrayList<Map<String, List<?>>>();
    for (Object item : items) {
      int at = parts.size();
      var nested = parts(at < old.size() && isLongList(item) ? old.get(at) : null, item);
      parts.add(
          nested.isPresent()
              ? Map.of(Delta.EDIT, nested.get())
              : Map.of(Delta.ADD, items.subList(at, at + 1)));
    }
    return parts.stream().anyMatch(part -> part.containsKey(Delta.EDIT))
        ? Optional.of(parts)
        : Optional.empty();
  }

  /** Copies greedily, in linear time. Only the rows after the common prefix are indexed. */
  private static Optional<List<?>> ofRows(List<?> old, List<?> items) {
    var used = new BitSet();
    var parts = new ArrayList<Object>();
    int at = copy(old, 0, items, used, parts);
    var positions = new HashMap<@Nullable Object, Integer>();
    for (int i = old.size() - 1; i >= at; i--) {
      positions.put(old.get(i), i);
    }
    int added = at;
    while (at < items.size()) {
      Integer from = positions.get(items.get(at));
      if (from == null || used.get(from)) {
        at++;
      } else {
        addItems(items.subList(added, at), parts);
        at += copy(old, from, items.subList(at, items.size()), used, parts);
        added = at;
      }
    }
    addItems(items.subList(added, at), parts);
    return 2 * (used.cardinality() - parts.size()) > items.size()
        ? Optional.of(parts)
        : Optional.empty();
  }

  /** Adds a part for the first items, as far as they match, and returns their number. */
  private static int copy(List<?> old, int from, List<?> items, BitSet used, List<Object> parts) {
    int most = Math.min(old.size() - from, items.size());
    int count = 0;
    while (count < most
        && !used.get(from + count)
        && Objects.equals(old.get(from + count), items.get(count))) {
      count++;
    }
    if (count > 0) {
      used.set(from, from + count);
      parts.add(List.of((long) from, (long) count));
    }
    return count;
  }

  private static void addItems(List<?> items, List<Object> parts) {
    if (!items.isEmpty()) {
      parts.add(Map.of(Delta.ADD, items));
    }
  }
}
