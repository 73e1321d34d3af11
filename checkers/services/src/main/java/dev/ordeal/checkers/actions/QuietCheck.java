package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;

/**
 * Checks that the quiet period that the user set was observed in full. It begins with the last
 * change of any result or the last acknowledgement, and every observer must have read after it.
 * Without such a period, the verdict states for how long nothing changed.
 */
final class QuietCheck {
  private QuietCheck() {}

  /** Returns the verdict for a run in which every observer succeeded after the final heal. */
  static Verdict verdict(ActionHistory run, FinalWindow end) {
    long quiet = 0;
    long since = end.start();
    long until = Long.MAX_VALUE;
    for (Observed observer : run.observers()) {
      Op invocation = observer.invocation(observer.last());
      quiet = Math.max(quiet, Declaration.quietPeriodIn(invocation).toNanos());
      since = Math.max(since, lastChange(run, observer, end));
      until = Math.min(until, invocation.time());
    }
    for (var action : run.actions()) {
      if (action.outcome() == Op.Type.OK) {
        since = Math.max(since, action.last().time());
      }
    }
    long observed = Math.max(0, until - since);
    if (quiet == 0) {
      String limit = "waited only %s s; set quietPeriod(...) to wait longer";
      var late = Obligation.open(Obligation.Kind.CHECK, "for late duplicates");
      return Verdict.valid()
          .withEvidence(
              Evidence.of(List.of(late.notApplicable(limit.formatted(seconds(observed))))));
    } else if (observed >= quiet) {
      return Verdict.valid();
    }
    String advice =
        ("Raise .recovery(...) from %s s to well above %s s, to cover both the time to settle and"
                + " the quiet period")
            .formatted(
                seconds(end.recovery()),
                seconds(Math.max(end.recovery(), since - end.start() + quiet)));
    for (Observed observer : run.observers()) {
      advice = observer.advice(end, advice);
    }
    return Verdict.unknown(
        Gap.Cause.FINAL_STATE_UNKNOWN,
        ("the results were seen unchanged for only %s s of the quietPeriod of %s s, so a late"
                + " duplicate may have been missed. %s")
            .formatted(seconds(observed), seconds(quiet), advice));
  }

  private static long lastChange(ActionHistory run, Observed observer, FinalWindow end) {
    List<Op> results = observer.after(end.heal());
    var last = run.entities().state(observer.declared(), observer.last());
    int first = results.size() - 1;
    while (first > 0
        && run.entities().state(observer.declared(), results.get(first - 1)).equals(last)) {
      first--;
    }
    return results.get(first).time();
  }

  private static double seconds(long nanos) {
    return Duration.ofNanos(nanos).toMillis() / 1e3;
  }
}
