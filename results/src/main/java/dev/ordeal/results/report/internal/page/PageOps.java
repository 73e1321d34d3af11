package dev.ordeal.results.report.internal.page;

import dev.ordeal.history.History;
import dev.ordeal.history.History.Pair;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.diagnosis.HeldValues.Held;
import dev.ordeal.results.report.internal.diagnosis.OpValues;
import dev.ordeal.results.report.internal.diagnosis.TouchedKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes operations as a column-oriented table for the script of the HTML report. To keep the file
 * small, each column is one string with a comma-separated entry per operation, such as {@code
 * 1,2,3}. In some columns, an entry is a space-separated list of numbers that may be empty, as in
 * {@code 1 2,,3}.
 */
public final class PageOps {
  private static final int TEXT = 160;

  /** The completion types, in the order in which the report's script lists them. */
  private static final List<Type> ENDINGS = List.of(Type.OK, Type.FAIL, Type.INFO);

  private final History history;
  private final OpValues values;
  private final Map<Integer, Held> held;
  private final Strings texts = new Strings();
  private final Strings functions = new Strings();
  private final Map<Column, StringBuilder> columns = new EnumMap<>(Column.class);
  private final long[] pair = new long[2];

  private enum Column {
    AT,
    BEGIN,
    TOOK,
    PROCESS,
    F,
    END,
    INPUT,
    OUTPUT,
    KEYS,
    HELD,
    FITS,
    TURN
  }

  /** A string table that stores each distinct text once. */
  private static final class Strings {
    private final Map<String, Integer> places = new HashMap<>();
    private final List<String> all = new ArrayList<>();

    int place(String text) {
      Integer place = places.putIfAbsent(text, all.size());
      if (place == null) {
        all.add(text);
        return all.size() - 1;
      }
      return place;
    }
  }

  private PageOps(History history, OpValues values, Map<Integer, Held> held) {
    this.history = history;
    this.values = values;
    this.held = held;
  }

  /**
   * Returns the operations as plain data.
   *
   * @param held the known states after the operations
   */
  static Map<String, @Nullable Object> of(
      History history, OpValues values, List<Integer> invocations, Map<Integer, Held> held) {
    var ops = new PageOps(history, values, held);
    invocations.forEach(ops::add);
    ops.addTurns(invocations);
    var data = new LinkedHashMap<String, @Nullable Object>();
    ops.columns.forEach(
        (column, text) -> data.put(column.name().toLowerCase(Locale.ROOT), text.toString()));
    data.put("count", invocations.size());
    data.put("texts", ops.texts.all);
    data.put("functions", ops.functions.all);
    return data;
  }

  private void add(int at) {
    int end = history.partner(at);
    long begin = history.time(at);
    column(Column.AT).append(at);
    column(Column.BEGIN).append(micros(begin));
    column(Column.TOOK).append(end < 0 ? -1 : micros(history.time(end) - begin));
    column(Column.PROCESS).append(history.process(at));
    column(Column.F).append(functions.place(ValueText.escape(history.f(at), TEXT)));
    column(Column.END).append(ENDINGS.indexOf(history.outcome(at)));
    addValues(at, end);
    Held then = held.get(at);
    var texts = column(Column.HELD);
    if (then != null) {
      add(texts, then.texts());
    }
    column(Column.FITS).append(then == null || then.fits() ? 1 : 0);
  }

  private StringBuilder column(Column name) {
    StringBuilder column = columns.get(name);
    if (column == null) {
      column = new StringBuilder();
      columns.put(name, column);
      return column;
    }
    return column.append(',');
  }

  /** Adds the input, the output and the keys of an operation. */
  private void addValues(int at, int end) {
    Pair shape = history.pair(at, pair);
    if (shape == Pair.NONE) {
      Object input = values.at(at);
      column(Column.INPUT).append(texts.place(ValueText.of(input, TEXT)));
      add(column(Column.KEYS), TouchedKeys.of(input).stream().map(PageOps::text).toList());
    } else {
      column(Column.INPUT).append(texts.place(text(shape)));
      column(Column.KEYS).append(texts.place(Long.toString(pair[0])));
    }
    column(Column.OUTPUT).append(texts.place(end < 0 ? "" : result(end)));
  }

  private String text(Pair shape) {
    return "[" + pair[0] + " " + (shape == Pair.LONGS ? Long.toString(pair[1]) : "nil") + "]";
  }

  private String result(int end) {
    if (history.type(end) == Type.OK) {
      Pair shape = history.pair(end, pair);
      return shape == Pair.NONE ? ValueText.of(values.at(end), TEXT) : text(shape);
    }
    return result(history.get(end));
  }

  private static String text(Object key) {
    return ValueText.of(key, TEXT);
  }

  private void add(StringBuilder column, Collection<String> some) {
    String between = "";
    for (String one : some) {
      column.append(between).append(texts.place(one));
      between = " ";
    }
  }

  static long micros(long nanos) {
    return nanos / 1_000;
  }

  /** Formats the result of an operation: its value or its error. */
  public static String result(Op completion) {
    return completion.error() == null || completion.server().isPresent()
        ? ValueText.of(completion.value(), TEXT)
        : ValueText.error(completion.error());
  }

  /**
   * Adds the order in which operations took effect, or their completion order if that is unknown.
   */
  private void addTurns(List<Integer> invocations) {
    record Moment(int n, long time, int turn) {}
    var order = new ArrayList<Moment>();
    for (int at : invocations) {
      Held then = held.get(at);
      int end = history.partner(at);
      order.add(
          then != null
              ? new Moment(order.size(), then.moment(), then.turn())
              : new Moment(order.size(), end < 0 ? Long.MAX_VALUE : history.time(end), at));
    }
    order.sort(Comparator.comparingLong(Moment::time).thenComparingInt(Moment::turn));
    var turns = new int[order.size()];
    for (int turn = 0; turn < turns.length; turn++) {
      turns[order.get(turn).n()] = turn;
    }
    for (int turn : turns) {
      column(Column.TURN).append(turn);
    }
  }
}
