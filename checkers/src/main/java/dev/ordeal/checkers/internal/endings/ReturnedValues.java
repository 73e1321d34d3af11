package dev.ordeal.checkers.internal.endings;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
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
 * Values that only a failed operation brought in, and that somebody read all the same. Looked for
 * where that cannot be chance: nobody else said the value, and what the reader answers are values
 * that clients had said, not sums or numbers of the system's own.
 */
public final class ReturnedValues {
  /** A longer history is not searched: its checker has enough to do. */
  private static final int LONGEST = 500_000;

  /** How much of what a reader answers must be known: the rest may be initial values. */
  private static final double KNOWN = 0.9;

  private final History history;

  /** What failed, by the value that it alone had. */
  private final Map<Object, Source> failed = new LinkedHashMap<>();

  /**
   * Where a value comes from.
   *
   * @param invoked the position of its operation
   * @param field what it is called there; empty outside of a map
   */
  private record Source(int invoked, String field) {

    /** A token of 24 is not the value 24. */
    boolean isCalled(String other) {
      return field.isEmpty() || other.isEmpty() || field.equals(other);
    }
  }

  /** Takes each value with what it is called. */
  @FunctionalInterface
  private interface Scalars {
    void accept(String field, Object value);
  }

  private ReturnedValues(History history) {
    this.history = history;
  }

  /** A sentence on them, if there are any. */
  public static Optional<String> of(History history) {
    return history.size() > LONGEST ? Optional.empty() : new ReturnedValues(history).find();
  }

  private Optional<String> find() {
    collect();
    if (failed.isEmpty()) {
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
   * Of a value that was read before anybody said it, the operation that failed is not the source.
   */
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
      if (isClients(at, Op.Type.FAIL)) {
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

  /** Whether what this function answers is what clients had said. */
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
    return history.type(at) == type && history.process(at) != Op.NEMESIS;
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
    return ("The value %s was read at %s although its %s failed at %s%s: the system kept what it"
            + " refused, or the client says fail where nobody knows.")
        .formatted(
            Excerpts.brief(first.getKey()),
            Excerpts.seconds(history.time(first.getValue())),
            history.f(invoked),
            Excerpts.seconds(history.time(history.partner(invoked))),
            all == 1 ? "" : ", and " + (all - 1) + " more such");
  }
}
