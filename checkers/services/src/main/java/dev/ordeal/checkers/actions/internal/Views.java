package dev.ordeal.checkers.actions.internal;

import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares two views, which an observation returns as a pair of lists. The order of the rows does
 * not matter, but their number does. Numbers are equal whatever their type and scale.
 */
public final class Views {
  private Views() {}

  /** Returns how often each row occurs in the first (0) or the second (1) view of a result. */
  public static Map<List<String>, Integer> rows(Op result, int view) {
    var counts = new LinkedHashMap<List<String>, Integer>();
    ObservedIds.items(ObservedRows.cell(result.value(), view))
        .forEach(row -> counts.merge(comparable(row), 1, Integer::sum));
    return counts;
  }

  private static List<String> comparable(@Nullable Object row) {
    return IntStream.range(0, ObservedRows.width(row))
        .mapToObj(column -> text(ObservedRows.cell(row, column)))
        .toList();
  }

  private static String text(@Nullable Object cell) {
    return ObservedRows.number(cell)
        .map(number -> Decimals.canonical(number).toPlainString())
        .orElseGet(() -> String.valueOf(cell));
  }

  /** Returns the surplus rows of both views, such as {@code [17, PAID] only in the first}. */
  static List<String> differences(Op result) {
    var surplus = rows(result, 0);
    rows(result, 1).forEach((row, count) -> surplus.merge(row, -count, Integer::sum));
    var differences = new ArrayList<String>();
    surplus.forEach((row, count) -> {
      for (int i = 0; i < Math.abs(count); i++) {
        differences.add(row + " only in the " + (count > 0 ? "first" : "second"));
      }
    });
    // The two versions of one row then stand side by side.
    differences.sort(null);
    return differences;
  }
}
