package dev.ordeal.history.internal;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.PlainData;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A list, described by its difference from an earlier result. Each part continues the list:
 *
 * <ul>
 *   <li>{@code [from, count]} copies items of the earlier list;
 *   <li>{@code {"add": [...]}} has new items;
 *   <li>{@code {"edit": [...]}} is one nested list, with the parts of its difference from the item
 *       at the same position.
 * </ul>
 *
 * @param base the index of the op with the earlier result
 */
public record Delta(int base, List<?> parts) {
  /** The field that replaces {@code value} in a stored op. */
  public static final String FIELD = "delta";

  static final String ADD = "add";
  static final String EDIT = "edit";
  private static final String BASE = "base";
  private static final String PARTS = "parts";

  /** Returns the delta in the value of that field, if it has the form of one. */
  public static Optional<Delta> in(@Nullable Object field) {
    return field instanceof Map<?, ?> map
            && map.get(BASE) instanceof Long base
            && base == base.intValue()
            && map.get(PARTS) instanceof List<?> parts
        ? Optional.of(new Delta(base.intValue(), parts))
        : Optional.empty();
  }

  Map<String, Object> fields() {
    return new TreeMap<>(Map.of(BASE, (long) base, PARTS, parts));
  }

  /**
   * Returns the list, which shares memory with the earlier result.
   *
   * @param earlier null if the base is not an earlier result of the same function
   * @throws MalformedHistoryException if the parts do not fit that result
   */
  public List<?> appliedTo(@Nullable Object earlier) {
    return apply(parts, earlier);
  }

  private List<?> apply(List<?> some, @Nullable Object earlier) {
    if (!(earlier instanceof List<?> old)) {
      throw new MalformedHistoryException(
          "the base of a delta must be the previous long result of its function, but was op "
              + base);
    }
    // The ranges of an ArrayList are copied in bulk.
    var source = new ArrayList<@Nullable Object>(old);
    var items = new ArrayList<@Nullable Object>(old.size());
    // If an item could be copied twice, each line could double the size of the value.
    var used = new BitSet();
    for (Object part : some) {
      if (part instanceof List<?> range
          && range.size() == 2
          && range.get(0) instanceof Long from
          && range.get(1) instanceof Long count
          && claim(used, from, count, old.size())) {
        items.addAll(source.subList(from.intValue(), (int) (from + count)));
      } else if (part instanceof Map<?, ?> map && map.get(ADD) instanceof List<?> added) {
        added.forEach(item -> items.add(PlainData.of(item)));
      } else if (part instanceof Map<?, ?> map
          && map.get(EDIT) instanceof List<?> nested
          && claim(used, items.size(), 1, old.size())) {
        items.add(apply(nested, old.get(items.size())));
      } else {
        throw new MalformedHistoryException(
            "each part of a delta must add items, or copy or edit unused ones of the %d in op %d"
                .formatted(old.size(), base));
      }
    }
    return new ChunkedList(items, old);
  }

  private static boolean claim(BitSet used, long from, long count, int size) {
    if (from < 0
        || count < 0
        || count > size - from
        || !used.get((int) from, (int) (from + count)).isEmpty()) {
      return false;
    }
    used.set((int) from, (int) (from + count));
    return true;
  }
}
