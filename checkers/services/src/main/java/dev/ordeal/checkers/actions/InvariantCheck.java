package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.ObservedRows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.actions.internal.Views;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants, whose observers return offending items, and the agreement of views, whose
 * offending items are the rows in which they differ.
 *
 * <p>One offending item violates an invariant that must always hold. An eventual invariant is
 * violated only if one and the same item offended throughout the second half of the recovery time,
 * and the backlog had stopped moving. Different items may each be a short mismatch, which any
 * writer can cause.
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
      } else if (observer.declared().rule().isEventual()) {
        run.polled()
            .filter(end -> !observer.after(end.heal()).isEmpty())
            .filter(end -> observer.declared().rule() != Rule.AGREEMENT || areComparable(observer))
            .filter(end -> observer.declared().rule() != Rule.CONTENT || hasMatched(observer))
            .ifPresent(end -> eventually(observer, end));
      }
    }
    return doubts.verdict(findings);
  }

  /** Returns whether an invariant that must always hold was violated. */
  boolean hasCertainViolation() {
    run.observers().stream()
        .filter(one -> one.declared().rule() == Rule.ALWAYS)
        .forEach(this::always);
    return run.hasNewAnomaly(findings.verdict());
  }

  /**
   * Views that never shared a new row prove nothing: they may be empty, or have different formats.
   */
  private boolean areComparable(Observed views) {
    var old = new HashSet<List<String>>();
    run.baseline(views).forEach(result -> old.addAll(shared(result)));
    if (views.results().stream().anyMatch(result -> !old.containsAll(shared(result)))) {
      return true;
    }
    String name = views.declared().name();
    doubts.add(
        Gap.Cause.OBSERVER_MISMATCH,
        name,
        ("the views %s never had a new row in common; they last had %s and %s. Make both return"
                + " the same columns for the data of the actions, and check that both are updated")
            .formatted(
                name,
                ObservedIds.excerpt(List.copyOf(Views.rows(views.last(), 0).keySet())),
                ObservedIds.excerpt(List.copyOf(Views.rows(views.last(), 1).keySet()))));
    return false;
  }

  /**
   * Content that never was as expected proves nothing: the application may store it in another
   * format.
   */
  private boolean hasMatched(Observed content) {
    if (content.results().stream()
        .anyMatch(one -> ObservedIds.items(one.value()).size() > content.offences(one).size())) {
      return true;
    }
    String name = content.declared().name();
    var wrong = content.offences(content.last());
    doubts.add(
        Gap.Cause.OBSERVER_MISMATCH,
        name,
        wrong.isEmpty()
            ? ("the observer %s never returned the row of any action. Make it return"
                    + " the id, and then the content")
                .formatted(name)
            : "no row of %s ever had the expected content: %s. Check the columns and their formats"
                .formatted(name, difference(wrong.get(0))));
    return false;
  }

  private String difference(@Nullable Object row) {
    Object id = ObservedIds.normalized(ObservedRows.cell(row, 0));
    Action action = run.action(id);
    String stored = content(ObservedRows.cell(row, 1));
    return action == null
        ? "the row %s has %s, which no request sent".formatted(Notation.value(id), stored)
        : "%s sent %s, but its row has %s. It ran %s"
            .formatted(
                action.title(),
                content(ObservedRows.cell(row, 2)),
                stored,
                run.faults().during(action.invocation().time(), action.last().time()));
  }

  private static String content(@Nullable Object value) {
    return value == null ? "nil" : Notation.value(value);
  }

  private boolean isOfNoAction(@Nullable Object row) {
    return run.action(ObservedIds.normalized(ObservedRows.cell(row, 0))) == null;
  }

  /** Without {@code matchedBy}, a row whose content no request sent may be another writer's. */
  private Optional<Gap> otherWriter(FinalWindow end) {
    return run.flows().kinds().stream()
        .map(Flows.Kind::name)
        .filter(run.entities()::isCounted)
        .flatMap(flow -> new UnknownIds(run, end, flow).otherWriter().stream())
        .findFirst();
  }

  private void report(
      String anomaly, Observed observer, String because, List<Op> reads, @Nullable Object item) {
    Op last = reads.get(reads.size() - 1);
    var contenders = Contenders.of(run, last, item);
    var witness = ActionHistory.witness(Stream.concat(contenders.ops(), reads.stream()));
    findings.add(
        observer.declared().name(),
        new Anomaly(anomaly, because + contenders.text(), witness, List.of(), last));
  }

  private static Set<List<String>> shared(Op views) {
    var rows = Views.rows(views, 0).keySet();
    rows.retainAll(Views.rows(views, 1).keySet());
    return rows;
  }

  private void always(Observed observer) {
    List<Op> results = observer.results();
    int first = 0;
    while (first < results.size() && observer.offences(results.get(first)).isEmpty()) {
      first++;
    }
    if (first == results.size()) {
      return;
    }
    Op offending = results.get(first);
    String items = ObservedIds.excerpt(observer.offences(offending));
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
    report("invariant-violation", observer, because, witness, observer.offences(offending).get(0));
  }

  private void eventually(Observed observer, FinalWindow end) {
    var left = new ArrayList<@Nullable Object>(observer.offences(observer.last()));
    String name = observer.declared().name();
    if (left.isEmpty()) {
      if (observer.declared().rule() == Rule.AGREEMENT) {
        new Coverage(run, observer)
            .omission()
            .ifPresent(text -> doubts.add(Gap.Cause.OBSERVER_FAILED, name, text));
      }
      return;
    }
    String all = ObservedIds.excerpt(left);
    run.baseline(observer)
        .forEach(result -> left.removeAll(new HashSet<>(observer.offences(result))));
    if (left.isEmpty()) {
      doubts.add(
          Gap.Cause.OBSERVER_MISMATCH,
          observer.declared().name(),
          observer.declared().violatedInitially(all));
      return;
    }
    List<Op> window = observer.lasting(end, end.halfway());
    boolean isOfViews = observer.declared().rule() == Rule.AGREEMENT;
    window.forEach(result -> left.retainAll(new HashSet<>(observer.offences(result))));
    if (window.isEmpty()
        || left.isEmpty()
        || Trend.isTurningOver(observer, end)
        || (observer.offences(observer.last()).size() >= ObservedIds.MOST_ITEMS
            && !observer.counts(window.get(0)).equals(observer.counts(observer.last())))
        || Trend.isImproving(observer, end, result -> observer.offences(result).size())) {
      doubts.add(
          Gap.Cause.STILL_RECOVERING,
          name,
          ("the invariant %s was not seen to settle within the recovery time, and was last"
                  + " violated by %s. %s")
              .formatted(name, all, observer.advice(end, "Raise the recovery time")));
      return;
    }
    if (observer.declared().rule() == Rule.CONTENT) {
      if (left.stream().anyMatch(this::isOfNoAction) && !doubts.isFreeOf(otherWriter(end))) {
        left.removeIf(this::isOfNoAction);
      }
      if (left.isEmpty()) {
        return;
      }
      String text =
          "%s. Wrong rows in %s: %d".formatted(difference(left.get(0)), name, left.size());
      report(
          "wrong-content",
          observer,
          text,
          List.of(observer.last()),
          ObservedRows.cell(left.get(0), 0));
      return;
    }
    String problem =
        isOfViews
            ? "the views %s must agree after the final heal, but differed"
            : "the invariant %s must hold after the final heal, but was violated";
    String because =
        "%s from %s to the end of the recovery time, by %s"
            .formatted(
                problem.formatted(name),
                Notation.moment(window.get(0).time()),
                ObservedIds.excerpt(left));
    var witness = List.of(run.history().get(end.heal()), window.get(0), observer.last());
    report(
        isOfViews ? "divergent-views" : "invariant-not-restored",
        observer,
        because,
        witness,
        left.get(0));
  }
}
