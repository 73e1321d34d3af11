package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.shared.ObservedIds;
import dev.ordeal.checkers.actions.internal.shared.Rule;
import dev.ordeal.checkers.actions.internal.shared.Views;
import dev.ordeal.history.Op;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the observer of a log or of two views that returns only a part of its rows, as one page or
 * a query with a limit does. The other rows are then unchecked.
 */
final class Coverage {
  /** Below this probability, a long run of actions without a new row is not put down to chance. */
  private static final double CHANCE = 1e-4;

  private final ActionHistory run;
  private final Observed observer;

  Coverage(ActionHistory run, Observed observer) {
    this.run = run;
    this.observer = observer;
  }

  /** Returns the explanation for an inconclusive verdict, if the observer seems to omit rows. */
  Optional<String> omission() {
    var advice =
        "the observer %s %s, so a violation may be missed. Make it return all rows, without a limit"
            + " or pages; if it does, check what writes them";
    return symptom().map(what -> advice.formatted(observer.declared().name(), what));
  }

  private Optional<String> symptom() {
    Set<Object> last = rows(observer.last());
    var seen = new HashSet<Object>();
    Op lastChange = observer.results().get(0);
    Set<Object> previous = rows(lastChange);
    for (Op result : observer.results()) {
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
    int heal = run.end().map(end -> end.heal()).orElse(run.history().size());
    List<Integer> starts =
        run.actions().stream()
            .filter(one -> one.outcome() == Op.Type.OK)
            .map(one -> one.invocation().index())
            .filter(start -> start < heal)
            .toList();
    long later = starts.stream().filter(start -> start > lastChange.index()).count();
    return Math.pow(1 - (double) later / Math.max(1, starts.size()), rows) < CHANCE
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
