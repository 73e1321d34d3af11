package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.shared.ObservedIds;
import dev.ordeal.checkers.actions.internal.shared.Rule;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.history.Notation;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.FinalWindow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants, whose observers return offending items.
 *
 * <p>One offending item violates an invariant that must always hold. An eventual invariant is
 * violated only if it had offending items throughout the second half of the recovery time, and
 * their number had stopped falling. If actions ran in that time, each of them may have caused a
 * short mismatch, so one and the same item must have offended throughout.
 */
final class InvariantCheck {
  private final ActionHistory run;
  private final Findings findings = new Findings();
  private final Doubts doubts = new Doubts();

  InvariantCheck(ActionHistory run) {
    this.run = run;
  }

  Verdict verdict() {
    for (Observed observer : run.observers()) {
      if (observer.declared().rule() == Rule.ALWAYS) {
        always(observer);
      } else if (observer.declared().rule() == Rule.EVENTUALLY) {
        run.end()
            .filter(end -> !observer.after(end.heal()).isEmpty())
            .ifPresent(end -> eventually(observer, end));
      }
    }
    return doubts.verdict(findings);
  }

  private static List<?> items(Op result) {
    return ObservedIds.items(result.value());
  }

  private void always(Observed observer) {
    List<Op> results = observer.results();
    int first = 0;
    while (first < results.size() && items(results.get(first)).isEmpty()) {
      first++;
    }
    if (first == results.size()) {
      return;
    }
    Op offending = results.get(first);
    String items = ObservedIds.excerpt(items(offending));
    if (first < run.baseline(observer).size()) {
      doubts.add(
          Gap.Cause.OBSERVER_MISMATCH,
          observer.declared().name(),
          observer.declared().violatedInitially(items));
      return;
    }
    List<Op> witness = results.subList(Math.max(0, first - 1), first + 1);
    String name = observer.declared().name();
    String because =
        "the invariant %s must always hold, but was violated at %s by %s. That happened %s"
            .formatted(
                name,
                Notation.moment(offending.time()),
                items,
                run.faults().during(first == 0 ? 0 : witness.get(0).time(), offending.time()));
    findings.add(name, new Anomaly("invariant-violation", because, witness));
  }

  private void eventually(Observed observer, FinalWindow end) {
    var left = new ArrayList<@Nullable Object>(items(observer.last()));
    if (left.isEmpty()) {
      return;
    }
    String name = observer.declared().name();
    String all = ObservedIds.excerpt(left);
    run.baseline(observer).forEach(result -> left.removeAll(items(result)));
    if (left.isEmpty()) {
      doubts.add(
          Gap.Cause.OBSERVER_MISMATCH,
          observer.declared().name(),
          observer.declared().violatedInitially(all));
      return;
    }
    List<Op> window = observer.lasting(end, end.halfway());
    if (!window.isEmpty() && isBusy(window.get(0).time())) {
      window.forEach(result -> left.retainAll(items(result)));
    }
    if (window.isEmpty()
        || left.isEmpty()
        || window.stream().anyMatch(result -> items(result).isEmpty())
        || (items(observer.last()).size() >= ObservedIds.MOST_ITEMS
            && !observer.counts(window.get(0)).equals(observer.counts(observer.last())))
        || Trend.isImproving(observer, end, result -> items(result).size())) {
      doubts.add(
          Gap.Cause.STILL_RECOVERING,
          name,
          ("the invariant %s was not seen to settle within the recovery time, and was last"
                  + " violated by %s. Raise the recovery time")
              .formatted(name, all));
      return;
    }
    String because =
        ("the invariant %s must hold after the final heal, but was violated from %s to the"
                + " end of the recovery time, by %s")
            .formatted(name, Notation.moment(window.get(0).time()), ObservedIds.excerpt(left));
    var witness = List.of(run.history().get(end.heal()), window.get(0), observer.last());
    findings.add(name, new Anomaly("invariant-not-restored", because, witness));
  }

  private boolean isBusy(long since) {
    return run.actions().stream().anyMatch(action -> action.last().time() >= since);
  }
}
