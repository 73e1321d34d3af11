package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.ObservedRows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.harness.internal.json.ExactJson;
import dev.ordeal.workloads.internal.RowList;
import java.sql.Timestamp;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the result of an observer into plain data for the history, and validates it. */
public final class ObserverResults {
  private ObserverResults() {}

  /**
   * Returns the value of an observation.
   *
   * @throws IllegalStateException if the result does not suit the observer's rule
   */
  static List<?> plain(@Nullable Collection<?> result, Declaration declared) {
    Rule rule = declared.rule();
    if (rule == Rule.ALWAYS || rule == Rule.EVENTUALLY) {
      // One page proves a violation, but not its absence.
      return (result != null && result.isEmpty() ? complete(result) : items(result))
          .limit(ObservedIds.MOST_ITEMS)
          .map(ObserverResults::plainItem)
          .toList();
    } else if (rule == Rule.AGREEMENT || rule == Rule.CONTENT) {
      return items(result).toList();
    } else if (result instanceof Set && rule == Rule.ORDER) {
      throw new IllegalStateException(
          "the observer returned a Set, which cannot show an order. Return a List of the events"
              + " in the order of their arrival, and use no DISTINCT");
    } else if (result instanceof Set && rule != Rule.AT_LEAST_ONCE) {
      throw new IllegalStateException(
          "the observer returned a Set, which cannot show duplicates. Return a List with the id"
              + " once for each occurrence, and use no DISTINCT");
    }
    var rows = allRows(result);
    var problem =
        (result instanceof RowList list
                ? ObservedRows.widthProblem(rule, list.columns())
                    .or(() -> list.whyUnordered().filter(any -> rule == Rule.ORDER))
                : Optional.<String>empty())
            .or(() -> ObservedRows.problem(declared, rows));
    if (problem.isPresent()) {
      throw new IllegalStateException(problem.get());
    }
    return rows;
  }

  /**
   * Returns the results of two views as that of one observation.
   *
   * @throws IllegalStateException if their numbers of columns differ
   */
  public static List<?> views(@Nullable Collection<?> first, @Nullable Collection<?> second) {
    var left = allRows(first);
    var right = allRows(second);
    int leftWidth = width(first, left);
    int rightWidth = width(second, right);
    if (leftWidth > 0 && rightWidth > 0 && leftWidth != rightWidth) {
      throw new IllegalStateException(
          "the views must have the same number of columns, but have %d and %d"
              .formatted(leftWidth, rightWidth));
    }
    return List.of(left, right);
  }

  /** Returns rows that have an id and a content, with their cells unchanged. */
  static List<List<?>> contents(@Nullable Collection<?> result) {
    var rows =
        complete(result)
            .<List<?>>map(row -> row instanceof List<?> cells ? cells : List.of())
            .toList();
    if (width(result, rows) == 1 || rows.stream().anyMatch(row -> row.size() < 2)) {
      throw new IllegalStateException(
          "the rows must have the id and then the content, but have only one column");
    }
    return rows;
  }

  private static List<?> allRows(@Nullable Collection<?> result) {
    return complete(result).map(ObserverResults::row).toList();
  }

  private static Stream<@Nullable Object> complete(@Nullable Collection<?> result) {
    if (result instanceof RowList list && list.whyPartial().isPresent()) {
      throw new IllegalStateException(list.whyPartial().get());
    }
    return items(result);
  }

  /** Returns the number of columns, or 0 if nothing shows it. */
  private static int width(@Nullable Collection<?> result, List<?> rows) {
    return result instanceof RowList list
        ? list.columns()
        : rows.isEmpty() ? 0 : ObservedRows.width(rows.get(0));
  }

  private static Stream<@Nullable Object> items(@Nullable Collection<?> result) {
    if (result == null) {
      throw new IllegalStateException("the observer returned null instead of a collection");
    }
    // Unlike iteration, toArray is atomic for synchronized collections.
    return Arrays.stream(result.toArray());
  }

  private static @Nullable Object row(@Nullable Object item) {
    if (item instanceof List<?> cells) {
      return cells.size() == 1
          ? row(cells.get(0))
          : cells.stream().map(ObserverResults::cell).toList();
    }
    return ObservedIds.normalized(cell(item));
  }

  private static @Nullable Object cell(@Nullable Object value) {
    if (value instanceof Timestamp time) {
      return time.toInstant().toString();
    }
    return value == null ? null : ObservedIds.normalized(value);
  }

  private static @Nullable Object plainItem(@Nullable Object item) {
    try {
      return ExactJson.plain(item);
    } catch (IllegalArgumentException notPlain) {
      return String.valueOf(item);
    }
  }
}
