package dev.ordeal.checkers.logs.internal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The steps in the input or the result of a {@code send}, {@code poll} or {@code txn}. Keys are
 * text, because those of a poll's result are the keys of a map.
 *
 * @param batches the records that each poll returned for each key, in order; none is empty
 * @param polls the number of polls, even of those without records
 * @param results the number of polls that have a result
 * @param rebalanced the keys that a rebalance moved during the operation; null if they are unknown
 * @param isWellFormed whether every step was understood. The others are left out.
 */
public record LogSteps(
    List<Send> sends,
    List<Batch> batches,
    int polls,
    int results,
    @Nullable Set<String> rebalanced,
    boolean isWellFormed) {
  /** The offset of a send that has none, and the position before the first record. */
  public static final long NO_OFFSET = -1;

  /** The last step of a transaction that the client is to abort. */
  public static final List<String> ABORT = List.of("abort");

  /** A step {@code [send key value]} or {@code [send key [offset value]]}. */
  public record Send(String key, long offset, Object value) {}

  /** A record that a poll returned. */
  public record Entry(long offset, Object value) {}

  /** The records of one key in one poll. */
  public record Batch(String key, List<Entry> entries) {
    /** Returns the highest offset. */
    public long highest() {
      long highest = NO_OFFSET;
      for (Entry entry : entries) {
        highest = Math.max(highest, entry.offset);
      }
      return highest;
    }
  }

  /** Returns whether the operations of a function consist of steps. */
  public static boolean areIn(String f) {
    return f.equals("send") || f.equals("poll") || f.equals("txn");
  }

  /** Returns whether an input is that of a transaction that never requests its commit. */
  public static boolean aborts(@Nullable Object input) {
    return items(input).contains(ABORT);
  }

  /** Parses an input or a result. */
  public static LogSteps of(@Nullable Object value) {
    var sends = new ArrayList<Send>(1);
    var batches = new ArrayList<Batch>();
    int polls = 0;
    int results = 0;
    Set<String> rebalanced = Set.of();
    boolean isWellFormed = value instanceof List;
    for (Object step : items(value)) {
      List<?> parts = items(step);
      Object f = parts.isEmpty() ? null : parts.get(0);
      if ("send".equals(f) && parts.size() == 3) {
        isWellFormed &= addSend(parts.get(1), parts.get(2), sends);
      } else if ("poll".equals(f) && parts.size() <= 2) {
        polls++;
        results += parts.size() - 1;
        isWellFormed &= parts.size() == 1 || addBatches(parts.get(1), batches);
      } else if ("rebalance".equals(f) && parts.size() == 2) {
        rebalanced = parts.get(1) == null ? null : offsets(parts.get(1)).keySet();
      } else {
        isWellFormed &= "abort".equals(f);
      }
    }
    return new LogSteps(sends, batches, polls, results, rebalanced, isWellFormed);
  }

  private static boolean addSend(@Nullable Object key, @Nullable Object sent, List<Send> sends) {
    Object offset = null;
    Object value = sent;
    if (sent instanceof List<?> pair) {
      offset = pair.size() == 2 ? pair.get(0) : null;
      value = pair.size() == 2 ? pair.get(1) : null;
    }
    if (!isKey(key) || value == null || (offset != null && offset(offset) == null)) {
      return false;
    }
    long known = Math.max(NO_OFFSET, Objects.requireNonNullElse(offset(offset), NO_OFFSET));
    return sends.add(new Send(String.valueOf(key), known, value));
  }

  private static boolean addBatches(@Nullable Object result, List<Batch> batches) {
    if (!(result instanceof Map<?, ?> byKey)) {
      return result == null;
    }
    for (var records : byKey.entrySet()) {
      var entries = new ArrayList<Entry>();
      for (Object one : items(records.getValue())) {
        List<?> pair = items(one);
        Object value = pair.size() == 2 ? pair.get(1) : null;
        Long offset = value == null ? null : offset(pair.get(0));
        if (value == null || offset == null || offset < 0) {
          return false;
        }
        entries.add(new Entry(offset, value));
      }
      if (!entries.isEmpty()) {
        batches.add(new Batch(String.valueOf(records.getKey()), entries));
      } else if (records.getValue() != null && !(records.getValue() instanceof List)) {
        return false;
      }
    }
    return true;
  }

  /** Returns a whole number, or null. JSON writers often give 64-bit numbers as text. */
  public static @Nullable Long offset(@Nullable Object value) {
    if (!(value instanceof String text)) {
      return value instanceof Long number ? number : null;
    }
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException other) {
      return null;
    }
  }

  /** Returns whether a value can name a log. */
  public static boolean isKey(@Nullable Object value) {
    return value instanceof String || value instanceof Long;
  }

  /** Parses {@code {key offset}}. In a list of keys, and for nil, each offset is 0. */
  public static Map<String, Long> offsets(@Nullable Object value) {
    var offsets = new LinkedHashMap<String, Long>();
    items(value).forEach(key -> offsets.put(String.valueOf(key), 0L));
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, offset) ->
          offsets.put(
              String.valueOf(key), Math.max(0, Objects.requireNonNullElse(offset(offset), 0L))));
    }
    return offsets;
  }

  private static List<?> items(@Nullable Object value) {
    return value instanceof List<?> list ? list : List.of();
  }
}
