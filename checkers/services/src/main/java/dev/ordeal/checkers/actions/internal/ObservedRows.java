package dev.ordeal.checkers.actions.internal;

import dev.ordeal.history.internal.Notation;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the rows of observers. A row is a scalar, or a list if it has several columns. */
public final class ObservedRows {
  private static final Pattern DECIMAL = Pattern.compile("-?\\d+(\\.\\d+)?");

  private ObservedRows() {}

  /** Returns the number of columns. */
  public static int width(@Nullable Object row) {
    return row instanceof List<?> cells ? cells.size() : 1;
  }

  /** Returns the value in a column, or null if there is none. */
  public static @Nullable Object cell(@Nullable Object row, int column) {
    if (row instanceof List<?> cells) {
      return column < cells.size() ? cells.get(column) : null;
    }
    return column == 0 ? row : null;
  }

  /** Returns the value of a cell that is a decimal number in any form. */
  static Optional<BigDecimal> number(@Nullable Object cell) {
    if (cell instanceof Double real && Double.isFinite(real)) {
      return Optional.of(BigDecimal.valueOf(real));
    }
    String text = String.valueOf(cell);
    return DECIMAL.matcher(text).matches() ? Optional.of(new BigDecimal(text)) : Optional.empty();
  }

  /** Returns the cause and the fix if rows of this width do not suit a rule. */
  public static Optional<String> widthProblem(Rule rule, int width) {
    String wanted =
        switch (rule) {
          case EXACTLY_ONCE, AT_LEAST_ONCE, AT_MOST_ONCE, COMPENSATION ->
              width == 1 ? "" : "one column, the id";
          case IDENTITY ->
              width == 2 ? "" : "two columns, the generated id and a field with the action's id";
          case STATE -> width == 2 ? "" : "two columns, the id and the state";
          case ORDER -> width == 2 ? "" : "two columns, the key and the position of an event";
          case RECURRENCE ->
              width == 1 || width == 2 ? "" : "the start of a run, or its start and its end";
          case ALWAYS, EVENTUALLY, AGREEMENT, CONTENT -> "";
        };
    return wanted.isEmpty()
        ? Optional.empty()
        : Optional.of("the rows must have " + wanted + ", but their number of columns is " + width);
  }

  /** Returns the cause and the fix if a result does not suit its observer's rule. */
  public static Optional<String> problem(Declaration observer, List<?> rows) {
    if (observer.rule() == Rule.AGREEMENT) {
      return rows.size() == 2 && rows.stream().allMatch(List.class::isInstance)
          ? Optional.empty()
          : Optional.of("the result must be a pair of views");
    }
    int suitable = -1;
    for (Object row : rows) {
      var problem =
          width(row) == suitable
              ? Optional.<String>empty()
              : widthProblem(observer.rule(), width(row));
      problem = problem.isPresent() ? problem : valueProblem(observer, row);
      suitable = width(row);
      if (problem.isPresent()) {
        return problem.map(text -> text + " in " + Notation.value(row));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> valueProblem(Declaration observer, @Nullable Object row) {
    if (observer.rule() == Rule.ORDER
        && observer.parameters().isEmpty()
        && number(cell(row, 1)).isEmpty()) {
      return Optional.of(
          "the position of an event must be a number, unless inOrder lists the names, but is not");
    }
    return observer.rule() == Rule.RECURRENCE && !JobRuns.isRun(row)
        ? Optional.of("the times of a run must be numbers or ISO 8601 timestamps, but are not")
        : Optional.empty();
  }
}
