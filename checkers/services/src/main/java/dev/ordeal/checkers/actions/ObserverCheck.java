package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Checks the obligation of each observer: it must work until the end of the run. The observer of an
 * invariant that must always hold must also work under load, because no later sample shows what it
 * missed.
 */
final class ObserverCheck {
  private final ActionHistory run;

  ObserverCheck(ActionHistory run) {
    this.run = run;
  }

  Verdict verdict() {
    var doubts = new Doubts();
    var obligations = new ArrayList<Obligation>();
    for (Observed observer : run.observers()) {
      String name = observer.declared().name();
      var obligation = Obligation.open(Obligation.Kind.OBSERVER, name);
      Optional<String> failure =
          observer.results().isEmpty()
              ? Optional.of(observer.declared().neverSucceeded(observer.lastError()))
              : run.end()
                  .flatMap(end -> inTheEnd(observer, end).or(() -> underLoad(observer, end)));
      failure.ifPresent(text -> doubts.add(Gap.Cause.OBSERVER_FAILED, name, text));
      if (failure.isEmpty() && run.end().isPresent()) {
        obligations.add(obligation.met(tally(observer)));
      }
    }
    Verdict verdict = doubts.verdict(new Findings());
    return run.end().isEmpty() && verdict.validity() == Verdict.Validity.VALID
        ? EndPhase.untold("whether the effects and invariants are correct")
        : verdict.withEvidence(Evidence.of(obligations));
  }

  private static String tally(Observed observer) {
    return "%d of %d observations succeeded, the last at %s"
        .formatted(
            observer.results().size(),
            observer.results().size() + observer.failures().size(),
            Notation.moment(observer.last().time()));
  }

  private Optional<String> inTheEnd(Observed observer, FinalWindow end) {
    String name = observer.declared().name();
    if (observer.after(end.heal()).isEmpty()) {
      return Optional.of(
          failureWithoutFaults(observer)
              .map(failure ->
                  ("the observer %s failed without any fault, and has not succeeded since: %s."
                          + " Correct that error, or raise its observerTimeout if it timed out")
                      .formatted(name, failure.error()))
              .orElseGet(() ->
                  ("the observer %s did not succeed after the final heal: %s. If the observer"
                          + " causes that error, correct it. Otherwise check that what it reads"
                          + " has restarted, or raise the recovery time")
                      .formatted(name, observer.lastError())));
    }
    return observer
        .lateFailure(end)
        .map(any ->
            ("the observer %s stopped working, so a late change may have been missed: %s,"
                    + " and then: %s. Correct it, or raise its observerTimeout")
                .formatted(name, tally(observer), observer.lastError()));
  }

  /** Returns the last failure that came after the last success, and before the first fault. */
  private Optional<Op> failureWithoutFaults(Observed observer) {
    return observer.failures().reversed().stream()
        .filter(failure -> failure.index() > observer.last().index())
        .filter(failure -> failure.time() < run.firstFault())
        .findFirst();
  }

  private Optional<String> underLoad(Observed observer, FinalWindow end) {
    if (observer.declared().rule() != Rule.ALWAYS || observer.failures().isEmpty()) {
      return Optional.empty();
    }
    int samples = observer.before(end.heal()).size() - run.baseline(observer).size();
    long missed =
        observer.failures().stream()
            .filter(failure -> failure.index() < end.heal() && !isExcused(failure))
            .count();
    String how =
        samples <= 0
            ? "never succeeded"
            : "failed in %d of %d samples".formatted(missed, missed + samples);
    return samples > missed
        ? Optional.empty()
        : Optional.of(
            "the observer %s %s under load: %s. Correct it, or raise its observerTimeout"
                .formatted(observer.declared().name(), how, observer.lastError()));
  }

  /**
   * Observers bypass the faults, so a failure is excused only before the load, or if the next
   * action fails too.
   */
  private boolean isExcused(Op failure) {
    History history = run.history();
    return IntStream.range(history.partner(failure.index()), history.size())
            .filter(at -> history.type(at) == Op.Type.INVOKE && Observers.isLoad(history, at))
            .limit(1)
            .noneMatch(at -> history.outcome(at) == Op.Type.OK)
        || run.actions().stream()
            .limit(1)
            .anyMatch(first -> failure.index() < first.invocation().index());
  }
}
