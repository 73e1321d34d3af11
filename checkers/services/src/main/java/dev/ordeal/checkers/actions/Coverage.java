package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Entity;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.ObservedRows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.actions.internal.Views;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.Op;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds an observer that returns only a part of its rows, as one page or a query with a limit does.
 * The other rows are then unchecked, or appear to be lost.
 */
final class Coverage {

  private final ActionHistory run;
  private final Observed observer;

  Coverage(ActionHistory run, Observed observer) {
    this.run = run;
    this.observer = observer;
  }

  /** Returns the explanation for an inconclusive verdict, if the observer seems to omit rows. */
  Optional<String> omission() {
    var advice =
        "the observer %s %s, so its results may be incomplete. Make it return all rows, without a"
            + " limit or pages. If it does, check what writes them; if that is slow, raise the"
            + " quietPeriod";
    var symptom =
        switch (observer.declared().rule()) {
          case AT_MOST_ONCE ->
              gapInSample().map(shown -> "shows " + shown + " acknowledged actions");
          case ORDER -> logSymptom();
          case AGREEMENT -> slidingWindow().or(this::logSymptom);
          case RECURRENCE -> skippedRuns();
          default -> slidingWindow();
        };
    return symptom.map(what -> advice.formatted(observer.declared().name(), what));
  }

  /** The result has reached its largest size, and new rows displace those of this run. */
  private Optional<String> slidingWindow() {
    int size = items(observer.last()).size();
    if (size < 2 || observer.results().stream().anyMatch(one -> items(one).size() > size)) {
      return Optional.empty();
    }
    var old = new HashSet<Object>();
    run.baseline(observer).forEach(result -> old.addAll(keys(result)));
    for (Entity entity : run.entities().all()) {
      if (run.flows().deletion(entity).isPresent()) {
        old.add(entity.id());
        old.addAll(entity.generated());
      }
    }
    var own = new HashSet<Object>();
    for (Entity entity : run.entities().all()) {
      own.add(entity.id());
      own.addAll(entity.generated());
    }
    boolean isOfEffect = !observer.declared().rule().isInvariant();
    var seen = new HashSet<Object>();
    for (Op result : observer.results()) {
      Budget.spend(1);
      if (items(result).size() < size) {
        seen.clear();
      } else if (keys(result).containsAll(seen)) {
        seen.addAll(keys(result));
        seen.removeIf(key -> old.contains(key) || (isOfEffect && !own.contains(key)));
      } else {
        return Optional.of("keeps returning " + size + " rows, in which new ones replace older");
      }
    }
    return Optional.empty();
  }

  /** The newest runs of a job suffice if each result connects to the previous one. */
  private Optional<String> skippedRuns() {
    List<Op> results = observer.results();
    return IntStream.range(1, results.size())
        .filter(i -> items(results.get(i - 1)).size() > 1 && !items(results.get(i)).isEmpty())
        .filter(i -> Collections.disjoint(keys(results.get(i - 1)), keys(results.get(i))))
        .mapToObj(i -> "dropped all its runs between two results")
        .findFirst();
  }

  private List<?> items(Op result) {
    boolean isPair = observer.declared().rule() == Rule.AGREEMENT;
    return ObservedIds.items(isPair ? ObservedRows.cell(result.value(), 0) : result.value());
  }

  private Set<Object> keys(Op result) {
    return items(result).stream()
        .map(row -> ObservedIds.normalized(ObservedRows.cell(row, 0)))
        .collect(Collectors.toSet());
  }

  /** Returns which actions an optional effect shows, unless they may be a random sample. */
  private Optional<String> gapInSample() {
    List<Action> actions = run.acknowledged(observer);
    var last = observer.counts(observer.last());
    int all = actions.size();
    int[] shown =
        IntStream.range(0, all).filter(i -> last.containsKey(actions.get(i).id())).toArray();
    if (shown.length == all) {
      return Optional.empty();
    } else if (shown.length < 2) {
      return Optional.of("only " + shown.length + " of the " + all);
    }
    int oldest = shown[0];
    int newest = shown[shown.length - 1];
    if (actions.get(newest).invocation().index() < heal()
        && isCrowded(shown.length, newest + 1, all)) {
      return Optional.of("none of the last " + (all - newest - 1));
    }
    // A subscriber that starts late may miss the first actions.
    boolean isLate =
        2 * oldest > all || run.faults().isActive(0, actions.get(oldest).invocation().time());
    return isLate && isCrowded(shown.length, all - oldest, all)
        ? Optional.of("none of the first " + oldest)
        : Optional.empty();
  }

  /** Returns whether a random sample would hardly lie within so few of all actions. */
  private static boolean isCrowded(int shown, int span, int all) {
    return (shown == span && 2 * span < all)
        || Math.pow((double) span / all, shown) < Thresholds.SAMPLE_SIGNIFICANCE;
  }

  private int heal() {
    return run.end().map(end -> end.heal()).orElse(run.history().size());
  }

  private Optional<String> logSymptom() {
    Set<Object> last = rows(observer.last());
    var seen = new HashSet<Object>();
    Op lastChange = observer.results().get(0);
    Set<Object> previous = rows(lastChange);
    for (Op result : observer.results()) {
      Budget.spend(1);
      Set<Object> rows = rows(result);
      lastChange = rows.equals(previous) ? lastChange : result;
      previous = rows;
      seen.addAll(rows);
    }
    if (observer.declared().rule() == Rule.ORDER && !last.containsAll(seen)) {
      return Optional.of("no longer returns events that it returned earlier");
    }
    run.baseline(observer).forEach(result -> last.removeAll(rows(result)));
    return standstill(lastChange, last.size());
  }

  /** Actions of the final phase do not count, because their rows may still be in flight. */
  private Optional<String> standstill(Op lastChange, int rows) {
    List<Integer> starts =
        run.actions().stream()
            .filter(one -> one.outcome() == Op.Type.OK)
            .map(one -> one.invocation().index())
            .filter(start -> start < heal())
            .toList();
    long later = starts.stream().filter(start -> start > lastChange.index()).count();
    return Math.pow(1 - (double) later / Math.max(1, starts.size()), rows)
            < Thresholds.SAMPLE_SIGNIFICANCE
        ? Optional.of("did not change during the last " + later + " acknowledged actions")
        : Optional.empty();
  }

  private Set<Object> rows(Op result) {
    if (observer.declared().rule() == Rule.ORDER) {
      return new HashSet<>(ObservedIds.counts(result.value()).keySet());
    }
    var rows = new HashSet<Object>(Views.rows(result, 0).keySet());
    rows.addAll(Views.rows(result, 1).keySet());
    return rows;
  }
}
