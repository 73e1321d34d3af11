package dev.ordeal.checkers.internal.endings;

import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds values that a client read although the only operation that wrote them was recorded as
 * {@code fail}. That outcome was then probably recorded wrongly. Two conditions rule out
 * coincidences. No other invocation may contain the value. The reading function must also normally
 * return values that clients wrote, rather than sums or numbers that the system generates.
 */
public final class ReturnedValues {
  /** Longer histories are not searched, to save time. */
  private static final int LONGEST = 500_000;

  /**
   * The share of a function's results that clients must have written; the rest may be initial
   * values.
   */
  private static final double KNOWN = 0.9;

  private final History history;

  /** The failed operations, by a value that only their input contains. */
  private final Map<Object, Source> failed = new LinkedHashMap<>();

  /**
   * The origin of a value.
   *
   * @param invoked the position of the invocation that contains it
   * @param field the map key under which it appears; empty outside a map
   */
  private record Source(int invoked, String field) {

    /** A result under another map key is unrelated: the revision 24 is not the value 24. */
    boolean isCalled(String other) {
      return other.isEmpty() || field.equals(other);
    }
  }

  /** Receives each scalar of a value with its map key. */
  @FunctionalInterface
  private interface Scalars {
    void accept(String field, Object value);
  }

  private ReturnedValues(History history) {
    this.history = history;
  }

  /** Returns a note on such values, if there are any. */
  public static Optional<String> of(History history) {
    return history.size() > LONGEST ? Optional.empty() : new ReturnedValues(history).find();
  }

  private Optional<String> find() {
    collect();
    if (failed.isEmpty() || hasOffsets()) {
      return Optional.empty();
    }
    var seen = new LinkedHashMap<Object, Integer>();
    for (int at = 0; at < history.size() && !failed.isEmpty(); at++) {
      if (isClients(at, Op.Type.OK)) {
        int end = at;
        scalars(history.value(at), (field, value) -> see(field, value, end, seen));
      }
    }
    if (!seen.isEmpty()) {
      var inputs = inputs();
      var echoing = new HashMap<String, Boolean>();
      seen.values()
          .removeIf(end -> !echoing.computeIfAbsent(history.f(end), f -> echoes(f, inputs)));
    }
    return seen.entrySet().stream().findFirst().map(first -> note(first, seen.size()));
  }

  /**
   * Returns whether clients poll logs. An offset cannot be told from a value here, and the checker
   * of logs reports an aborted read itself.
   */
  private boolean hasOffsets() {
    return history
        .invocations()
        .filter(at -> history.f(at).equals("poll"))
        .anyMatch(at -> List.of(List.of("poll")).equals(history.value(at)));
  }

  /** A value that was read before the failed operation was invoked cannot come from it. */
  private void see(String field, Object value, int end, Map<Object, Integer> seen) {
    Source source = failed.get(value);
    if (source == null || !source.isCalled(field)) {
      return;
    }
    if (source.invoked > end) {
      failed.remove(value);
    } else {
      seen.putIfAbsent(value, end);
    }
  }

  private void collect() {
    for (int at = 0; at < history.size(); at++) {
      if (isClients(at, Op.Type.FAIL) && history.get(at).cause() != FailureCause.NOT_SENT) {
        int invoked = history.partner(at);
        scalars(
            history.value(invoked),
            (field, value) -> failed.putIfAbsent(value, new Source(invoked, field)));
      }
    }
    for (int at = 0; at < history.size() && !failed.isEmpty(); at++) {
      if (isClients(at, Op.Type.INVOKE)) {
        int invoked = at;
        scalars(history.value(at), (field, value) -> forgetIfOfAnother(value, invoked));
      }
    }
  }

  private void forgetIfOfAnother(Object value, int invoked) {
    Source known = failed.get(value);
    if (known != null && known.invoked != invoked) {
      failed.remove(value);
    }
  }

  private Set<Object> inputs() {
    var inputs = new HashSet<>();
    for (int at = 0; at < history.size(); at++) {
      if (isClients(at, Op.Type.INVOKE)) {
        scalars(history.value(at), (field, value) -> inputs.add(value));
      }
    }
    return inputs;
  }

  /** Returns whether the results of this function are mostly values that clients wrote. */
  private boolean echoes(String reader, Set<Object> inputs) {
    var counts = new long[2];
    for (int at = 0; at < history.size(); at++) {
      if (isClients(at, Op.Type.OK) && history.f(at).equals(reader)) {
        scalars(history.value(at), (field, value) -> counts[inputs.contains(value) ? 1 : 0]++);
      }
    }
    return counts[1] >= KNOWN * (counts[0] + counts[1]);
  }

  private boolean isClients(int at, Op.Type type) {
    return history.type(at) == type && Observers.isLoad(history, at);
  }

  private static void scalars(@Nullable Object value, Scalars found) {
    scalars("", value, found);
  }

  private static void scalars(String field, @Nullable Object value, Scalars found) {
    if (value instanceof List<?> items) {
      items.forEach(item -> scalars(field, item, found));
    } else if (value instanceof Map<?, ?> map) {
      map.forEach((key, item) -> scalars(String.valueOf(key), item, found));
    } else if (value instanceof Long || value instanceof String) {
      found.accept(field, value);
    }
  }

  private String note(Map.Entry<Object, Integer> first, int all) {
    int invoked = Objects.requireNonNull(failed.get(first.getKey())).invoked;
    return ("The value %s was read at %s although its %s failed at %s%s: either the system applied"
            + " a request that it rejected, or the client records fail for an indeterminate"
            + " operation.")
        .formatted(
            Excerpts.brief(first.getKey()),
            Notation.moment(history.time(first.getValue())),
            history.f(invoked),
            Notation.moment(history.time(history.partner(invoked))),
            all == 1 ? "" : " (and " + (all - 1) + " more like it)");
  }
}
