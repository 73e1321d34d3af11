package dev.ordeal.checkers.actions.internal;

import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@linkplain ForeignRow foreign rows} that an observer has gained or lost since the
 * first fault, except those that the user has declared. Both the checker and the final phase use
 * it.
 */
public final class RowChanges {
  /** What happened to a row. */
  public enum Direction {
    ADDED,
    REMOVED
  }

  /** The rows of one form that were added, or those that were removed. */
  public record Change(Direction direction, RowKind form) {}

  private final Declaration observer;
  private final Entities entities;
  private final Flows.Kind flow;
  private final List<Op> results;
  private final List<ForeignRow> kept;
  private final Map<Op, Map<Change, List<ForeignRow>>> changes = new IdentityHashMap<>();

  /**
   * Prepares the search.
   *
   * @param results the observer's results, of which the first precedes the first action
   * @param firstFault the time of the first fault
   */
  public RowChanges(Declaration observer, Entities entities, List<Op> results, long firstFault) {
    this.observer = observer;
    this.entities = entities;
    this.flow = entities.root(observer);
    this.results = results;
    int faultFree =
        (int) Math.max(1, results.stream().takeWhile(one -> one.time() < firstFault).count());
    kept = inBoth(rows(results.get(faultFree - 1)), rows(results.get(Math.max(0, faultFree - 2))));
  }

  /** Returns the rows that the observer had when the first fault began. */
  public List<ForeignRow> kept() {
    return kept;
  }

  /** Returns the foreign rows of a result. */
  public List<ForeignRow> rows(Op result) {
    if (flow.traits().contains(Flows.Trait.OTHER_WRITERS)) {
      return List.of();
    }
    return ObservedIds.items(result.value()).stream()
        .filter(row -> !entities.explains(observer, row))
        .map(this::foreign)
        .filter(row -> !flow.isOfOtherWriter(row.id()))
        .toList();
  }

  private ForeignRow foreign(@Nullable Object row) {
    String id = String.valueOf(ObservedRows.cell(row, observer.rule() == Rule.IDENTITY ? 1 : 0));
    return new ForeignRow(
        String.valueOf(ObservedRows.cell(row, 0)),
        id,
        RowKind.of(observer.name(), id),
        entities.actionIn(id));
  }

  /** Returns some rows, less one for each of the others that has the same key. */
  public static List<ForeignRow> without(List<ForeignRow> rows, List<ForeignRow> others) {
    var left = new HashMap<String, Integer>();
    others.forEach(row -> left.merge(row.key(), 1, Integer::sum));
    return rows.stream().filter(row -> left.merge(row.key(), -1, Integer::sum) < 0).toList();
  }

  /** Returns how a result differs from the rows that were there at the first fault. */
  public Map<Change, List<ForeignRow>> in(Op result) {
    return changes.computeIfAbsent(result, this::compare);
  }

  /** The rows of an optional effect may be lost. */
  private Map<Change, List<ForeignRow>> compare(Op result) {
    var now = rows(result);
    var found = new LinkedHashMap<Change, List<ForeignRow>>();
    if (hasOnlyKnownIds()) {
      without(now, kept).forEach(row -> add(found, Direction.ADDED, row));
    }
    if (observer.rule() != Rule.AT_MOST_ONCE) {
      vanished(kept, now).forEach(row -> add(found, Direction.REMOVED, row));
    }
    return found;
  }

  /** A new id that the server generated is an entity, unless its identity row names no action. */
  private boolean hasOnlyKnownIds() {
    return !flow.generatesId() || observer.rule() == Rule.IDENTITY;
  }

  /** Returns the rows that later ones lack, except those that name a deleted entity. */
  public List<ForeignRow> vanished(List<ForeignRow> earlier, List<ForeignRow> later) {
    return without(earlier, later).stream()
        .filter(row -> row.action().filter(entities::mayBeDeleted).isEmpty())
        .toList();
  }

  /**
   * Returns the losses since the first fault that the last result does not show: those of later
   * rows, and of rows whose id occurs several times. Each is under the first result that lacks it.
   */
  public Map<Op, List<ForeignRow>> hiddenLosses(long firstFault) {
    var last = rows(results.get(results.size() - 1));
    var losses = new LinkedHashMap<Op, List<ForeignRow>>();
    if (!hasOnlyKnownIds()
        || observer.rule() == Rule.AT_MOST_ONCE
        || (kept.isEmpty() && last.isEmpty())) {
      return losses;
    }
    var remaining = last.stream().map(ForeignRow::key).collect(Collectors.toSet());
    var shown = vanished(kept, last).stream().map(ForeignRow::form).collect(Collectors.toSet());
    List<ForeignRow> previous = List.of();
    List<ForeignRow> steady = List.of();
    for (Op result : results) {
      var now = rows(result);
      var copies =
          steady.stream().collect(Collectors.groupingBy(ForeignRow::key, Collectors.counting()));
      var gone =
          vanished(steady, now).stream()
              .filter(row -> !shown.contains(row.form()))
              .filter(
                  row -> copies.getOrDefault(row.key(), 0L) > 1 || !remaining.contains(row.key()))
              .toList();
      if (result.time() >= firstFault && !gone.isEmpty()) {
        losses.put(result, gone);
      }
      steady = inBoth(now, previous);
      previous = now;
    }
    return losses;
  }

  /** One sample may show a temporary row, or one that its action has yet to complete. */
  private static List<ForeignRow> inBoth(List<ForeignRow> rows, List<ForeignRow> others) {
    return without(rows, without(rows, others));
  }

  private static void add(Map<Change, List<ForeignRow>> all, Direction how, ForeignRow row) {
    all.computeIfAbsent(new Change(how, row.form()), any -> new ArrayList<>()).add(row);
  }

  /** Returns whether the system had rows of a form even before the first fault. */
  public boolean isFaultFree(RowKind form) {
    return Stream.concat(kept.stream(), rows(results.get(0)).stream())
        .anyMatch(row -> row.form().equals(form));
  }

  /**
   * Returns the changes that a phase without faults did not undo, each with the phase's last
   * result. The phase must have used its recovery time, and shown the change throughout the second
   * half.
   */
  public Map<Change, Op> lasting(long began, long ended, FinalWindow window) {
    var seen = results.stream().filter(one -> began <= one.time() && one.time() <= ended).toList();
    if (seen.isEmpty() || !hasWaited(seen.get(seen.size() - 1), began, window)) {
      return Map.of();
    }
    Op last = seen.get(seen.size() - 1);
    var lasting = new LinkedHashMap<Change, Op>();
    in(last).keySet().forEach(change -> lasting.put(change, last));
    long halfway = last.time() - window.recovery() / Thresholds.STUCK_DIVISOR + window.stability();
    for (int at = seen.size() - 2; at >= 0; at--) {
      lasting.keySet().retainAll(in(seen.get(at)).keySet());
      if (seen.get(at).time() <= halfway) {
        return lasting;
      }
    }
    return Map.of();
  }

  /** Returns the changes that lasted through any check that the system has passed. */
  public Map<Change, Op> lastingInChecks(History history, FinalWindow window) {
    var all = new LinkedHashMap<Change, Op>();
    for (PassedCheck check : PassedCheck.in(history)) {
      lasting(history.time(check.began()), history.time(check.ended()), window)
          .forEach(all::putIfAbsent);
    }
    return all;
  }

  /** Returns whether a result is from the end of the recovery time of its phase. */
  public static boolean hasWaited(Op result, long began, FinalWindow window) {
    return result.time() >= began + window.recovery() - window.stability();
  }

  /**
   * Returns the time of a history's first fault: 0 if its cluster crashed during the first start,
   * and {@link Long#MAX_VALUE} if it has none.
   */
  public static long firstFault(FaultTimeline timeline) {
    return Events.all(timeline.history(), RunEvent.FirstStart.class)
            .anyMatch(one -> !one.event().report().crashes().isEmpty())
        ? 0
        : timeline.faults().stream()
            .mapToLong(one -> one.began().time())
            .min()
            .orElse(Long.MAX_VALUE);
  }
}
