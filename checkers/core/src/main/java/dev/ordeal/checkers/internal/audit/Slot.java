package dev.ordeal.checkers.internal.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A place within the results of a function: the whole result, a field, or an element.
 *
 * @param path the names of fields and the indexes of elements that lead to the place
 */
record Slot(List<Object> path) {
  static final Slot WHOLE = new Slot(List.of());

  /** The elements from this index on share one slot. Earlier ones may belong to a tuple. */
  private static final int LAST_INDEX = 3;

  /** Returns the slots directly within a value that this slot holds. */
  Stream<Slot> within(@Nullable Object value) {
    Stream<?> steps =
        switch (value) {
          case Map<?, ?> fields -> fields.keySet().stream();
          case List<?> items -> IntStream.range(0, Math.min(items.size(), LAST_INDEX + 1)).boxed();
          case null, default -> Stream.empty();
        };
    return steps.map(step -> new Slot(Stream.concat(path.stream(), Stream.of(step)).toList()));
  }

  /** Returns the values that a result has in this slot. */
  List<@Nullable Object> valuesIn(@Nullable Object result) {
    var values = new ArrayList<@Nullable Object>();
    var _ =
        changed(
            result,
            value -> {
              values.add(value);
              return value;
            });
    return values;
  }

  /** Returns a copy of a result in which each value in this slot is changed. */
  @Nullable Object changed(@Nullable Object result, UnaryOperator<@Nullable Object> change) {
    return changed(result, 0, change);
  }

  private @Nullable Object changed(
      @Nullable Object value, int depth, UnaryOperator<@Nullable Object> change) {
    if (depth == path.size()) {
      return change.apply(value);
    }
    Object step = path.get(depth);
    if (value instanceof Map<?, ?> fields && fields.containsKey(step)) {
      var copy = new LinkedHashMap<Object, @Nullable Object>(fields);
      copy.put(step, changed(fields.get(step), depth + 1, change));
      return copy;
    } else if (value instanceof List<?> items && step instanceof Integer index) {
      var copy = new ArrayList<@Nullable Object>(items);
      int end = index == LAST_INDEX ? copy.size() : Math.min(index + 1, copy.size());
      for (int i = index; i < end; i++) {
        copy.set(i, changed(copy.get(i), depth + 1, change));
      }
      return copy;
    }
    return value;
  }
}
