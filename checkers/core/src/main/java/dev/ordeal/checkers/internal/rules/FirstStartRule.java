package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.PointTable;
import java.util.List;

/** Decides whether the first start met its crashes. */
public final class FirstStartRule {
  /** What a plan with crashes in the first start must show. */
  private static final Obligation CRASHES =
      Obligation.open(Obligation.Kind.SWEEP, FirstStartReport.SUBJECT);

  private FirstStartRule() {}

  /** Returns the obligation and the finding about the first start, if the plan crashes it. */
  public static Evidence check(RunFacts facts) {
    return FirstStartReport.in(facts.timeline().history())
        .map(report -> check(report, facts))
        .orElse(Evidence.none());
  }

  private static Evidence check(FirstStartReport report, RunFacts facts) {
    if (!report.crashes().isEmpty()) {
      return Evidence.of(List.of(CRASHES.met(report.summary())));
    } else if (report.isRequired()) {
      String text = "No node was crashed during the first start: " + report.omission() + ".";
      return Evidence.missing(Cause.SWEEP_INCOMPLETE, CRASHES.subject(), text);
    } else if (Agenda.in(facts.history()).isStepwise()
        && PointTable.of(facts.timeline()).isEmpty()) {
      // The plan has reported why it has no I/O points at all.
      String note = "The first start was not crashed: " + report.omission() + ".";
      return Evidence.noting(Evidence.NoteKind.OBSERVATION, List.of(note));
    }
    return Evidence.of(List.of(CRASHES.notApplicable(report.omission())));
  }
}
