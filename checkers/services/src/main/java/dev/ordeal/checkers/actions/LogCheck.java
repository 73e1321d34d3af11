package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.EventOrder;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.ObservedRows;
import dev.ordeal.checkers.actions.internal.Recurrence;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * Checks the observers that return a log: the events of each key are in order, and a recurring job
 * neither overlaps itself nor stops.
 *
 * <p>A log cannot be repaired, so one result proves a wrong order or an overlap, unless it was
 * there before the first action. A job has stalled if it was seen to run, but then did not for both
 * the second half of the recovery time and two of its periods.
 */
final class LogCheck {
  private final ActionHistory run;
  private final Findings findings = new Findings();
  private final Doubts doubts = new Doubts();
  private final List<Obligation> obligations = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  LogCheck(ActionHistory run) {
    this.run = run;
  }

  Verdict verdict() {
    for (Observed log : run.observers()) {
      if (log.declared().rule() == Rule.ORDER && !log.results().isEmpty()) {
        report(log);
        new Coverage(run, log)
            .omission()
            .ifPresentOrElse(
                text -> doubts.add(Gap.Cause.OBSERVER_FAILED, log.declared().name(), text),
                () -> exercisedOrder(log));
      } else if (log.declared().rule() == Rule.RECURRENCE && !log.results().isEmpty()) {
        report(log);
        new Coverage(run, log)
            .omission()
            .ifPresent(text -> doubts.add(Gap.Cause.OBSERVER_FAILED, log.declared().name(), text));
        run.end()
            .filter(end -> !log.after(end.heal()).isEmpty())
            .ifPresent(end -> recurs(log, end));
      }
    }
    return doubts
        .verdict(findings)
        .withEvidence(Evidence.of(obligations).and(Evidence.noting(notes)));
  }

  /** Returns whether events were reordered or runs overlapped. */
  boolean hasCertainViolation() {
    run.observers().stream()
        .filter(
            log -> log.declared().rule() == Rule.ORDER || log.declared().rule() == Rule.RECURRENCE)
        .forEach(this::report);
    return run.hasNewAnomaly(findings.verdict());
  }

  private void report(Observed log) {
    String anomaly = log.declared().rule() == Rule.ORDER ? "reordered-events" : "overlapping-runs";
    String name = log.declared().name();
    var known = new LinkedHashSet<Object>();
    run.baseline(log).forEach(result -> known.addAll(log.offences(result)));
    if (!known.isEmpty()) {
      notes.add(
          "Violations from before the first action were ignored in %s: %s."
              .formatted(name, ObservedIds.excerpt(List.copyOf(known))));
    }
    for (Op result : log.results()) {
      Budget.spend(1);
      for (Object offence : log.offences(result)) {
        if (known.add(offence)) {
          String because =
              "in %s, %s, as read at %s".formatted(name, offence, Notation.moment(result.time()));
          findings.add(List.of(name, offence), new Anomaly(anomaly, because, List.of(result)));
        }
      }
    }
  }

  private void exercisedOrder(Observed log) {
    Declaration declared = log.declared();
    Optional<EventOrder> before =
        run.baseline(log).stream().findFirst().map(one -> new EventOrder(declared, one));
    long tested = new EventOrder(declared, log.last()).testedSince(before);
    var shown =
        ObservedIds.items(log.last().value()).stream()
            .map(row -> declared.rank(ObservedRows.cell(row, 1)))
            .toList();
    var unseen =
        declared.parameters().stream()
            .filter(event -> !shown.contains(declared.rank(event)))
            .toList();
    if (tested > 0 && unseen.isEmpty()) {
      obligations.add(obligation("order in ", log).met(tested + " keys had several events"));
      return;
    }
    doubts.add(
        Gap.Cause.NOTHING_TO_CHECK,
        declared.name(),
        "%s in %s, so the order was not tested. Check the observer, whose last result was %s"
            .formatted(
                tested == 0
                    ? "no key had two different events"
                    : "no event was named " + unseen.get(0),
                declared.name(),
                ObservedIds.excerpt(ObservedIds.items(log.last().value()))));
  }

  private static Recurrence recurrence(Observed job, List<Op> results) {
    var seen = Recurrence.since(results.get(0));
    for (Op result : results) {
      Budget.spend(1);
      seen = seen.after(job.invocation(result), result);
    }
    return seen;
  }

  private void recurs(Observed job, FinalWindow end) {
    String name = job.declared().name();
    long overdue = Thresholds.STUCK_PAUSES * job.declared().period();
    Recurrence ever = recurrence(job, job.results());
    Recurrence since = recurrence(job, job.after(end.heal()));
    List<Op> window = job.lasting(end, end.halfway());
    if (ever.runs() == 0) {
      doubts.add(
          Gap.Cause.OBSERVER_MISMATCH,
          name,
          ("the observer %s never returned a new finished run, so it may be wrong. Check what it"
                  + " reads, and that the job records each of its runs")
              .formatted(name));
    } else if (!window.isEmpty()
        && !end.isSlow()
        && (since.runs() == 0 || since.lastRun() <= end.halfway())
        && since.silence() > Math.max(overdue, end.recovery() / Thresholds.LASTING_DIVISOR)) {
      String because =
          ("%s must run every %s, but finished no run from %s to the end of the recovery time. Its"
                  + " last run was seen %s")
              .formatted(
                  name,
                  Notation.moment(job.declared().period()),
                  Notation.moment(since.lastRun()),
                  run.faults().during(ever.lastRun(), ever.lastRun()));
      var witness = List.of(run.history().get(end.heal()), window.get(0), job.last());
      findings.add(name, new Anomaly("stalled-job", because, witness));
    } else if (!since.isRunning(
        overdue, Math.max(overdue, end.recovery() / Thresholds.STUCK_DIVISOR))) {
      doubts.add(
          Gap.Cause.STILL_RECOVERING,
          name,
          "%s was not seen to keep its period after the final heal. %s"
              .formatted(
                  name, job.advice(end, "Raise the recovery time well above two of its periods")));
    } else {
      obligations.add(
          obligation("recurrence of ", job).met(since.runs() + " runs after the final heal"));
    }
    if (ObservedIds.items(job.last().value()).stream()
            .filter(row -> ObservedRows.width(row) > 1)
            .count()
        < 2) {
      obligations.add(
          obligation("for overlaps of ", job)
              .notApplicable("its observer does not return the start and the end of every run"));
    }
  }

  private static Obligation obligation(String what, Observed log) {
    return Obligation.open(Obligation.Kind.CHECK, what + log.declared().name());
  }
}
