package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.UnexplainedRows;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports the {@link UnexplainedRows} that stayed unchanged for the second half of the recovery
 * time.
 */
record UnexplainedCheck(ActionHistory run, FinalWindow end, Findings findings, Doubts doubts) {
  private static final String ADVICE =
      "If the application writes such rows by design, filter them out or declare otherWriters()";

  /** Returns whether an observer has unexplained rows. */
  boolean check(Observed observer) {
    if (run.baseline(observer).isEmpty()) {
      return false;
    }
    var rows =
        new UnexplainedRows(
            observer.declared(), run.entities(), run.baseline(observer).get(0), end);
    var found = rows.in(observer.results(), run.history()).stream().findFirst().orElse(null);
    if (found == null) {
      return false;
    }
    String name = observer.declared().name();
    var first = found.first();
    String text =
        "%s has new rows that no action explains: %s. The first appeared %s"
            .formatted(
                name,
                ObservedIds.excerpt(found.rows()),
                run.faults().during(first.before().time(), first.result().time()));
    if (!found.hasControl()) {
      doubts.add(
          Gap.Cause.OBSERVER_MISMATCH,
          name,
          text
              + ", and they may be seed data"
              + (end.settings().background().isPresent()
                  ? ". "
                  : ": use the default plan, or begin the faults after the recovery time. ")
              + ADVICE);
    } else if (observer.lasting(end, end.halfway()).isEmpty()
        || found.last().result().time() > end.halfway()
        || Trend.isImproving(observer, end, result -> rows.candidates(result).size())) {
      doubts.add(
          Gap.Cause.OBSERVER_MISMATCH,
          name,
          text + ", and they were still changing at the end. " + ADVICE);
    } else {
      var witness =
          ActionHistory.witness(Stream.of(first.before(), first.result(), observer.last()));
      findings.add(
          name,
          new Anomaly(
              ForeignRows.ANOMALY, text + ". " + ADVICE, witness, List.of(), observer.last()));
    }
    return true;
  }
}
