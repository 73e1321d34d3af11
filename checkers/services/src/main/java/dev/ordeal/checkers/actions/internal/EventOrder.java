package dev.ordeal.checkers.actions.internal;

import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The order in which the events of each key arrived. Only the first copy of an event counts, so
 * at-least-once delivery may repeat any of them. A missing event is no violation of the order.
 */
public final class EventOrder {
  /** For each key, the events by their position. */
  private final Map<Object, NavigableMap<BigDecimal, String>> byKey = new HashMap<>();

  private final List<String> inversions = new ArrayList<>();

  /** Reads a result, whose rows are a key and a position, in the order of arrival. */
  public EventOrder(Declaration observer, Op result) {
    for (Object row : ObservedIds.items(result.value())) {
      Object event = ObservedRows.cell(row, 1);
      position(observer, event)
          .ifPresent(at -> add(ObservedIds.normalized(ObservedRows.cell(row, 0)), at, event));
    }
  }

  private static Optional<BigDecimal> position(Declaration observer, @Nullable Object event) {
    return observer.parameters().isEmpty()
        ? ObservedRows.number(event)
        : Optional.of(observer.rank(event)).filter(rank -> rank >= 0).map(BigDecimal::valueOf);
  }

  private void add(Object key, BigDecimal position, @Nullable Object event) {
    var seen = byKey.computeIfAbsent(key, any -> new TreeMap<>());
    if (seen.putIfAbsent(position, String.valueOf(event)) == null
        && seen.higherKey(position) != null) {
      inversions.add(
          "event %s of key %s arrived after event %s"
              .formatted(event, Notation.value(key), seen.lastEntry().getValue()));
    }
  }

  /** Returns a description of each event that arrived after a later one of its key. */
  List<String> inversions() {
    return inversions;
  }

  /** Returns how many keys have several events, of which an earlier result lacks at least one. */
  public long testedSince(Optional<EventOrder> earlier) {
    return byKey.entrySet().stream()
        .filter(key -> key.getValue().size() > 1)
        .filter(key ->
            earlier.filter(old -> key.getValue().equals(old.byKey.get(key.getKey()))).isEmpty())
        .count();
  }
}
