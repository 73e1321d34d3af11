package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;

/**
 * Checks that the actions of a workload without effects do any work. Invariants also hold in an
 * idle system, and background traffic confirms the faults of its links.
 */
final class ReachCheck {
  private ReachCheck() {}

  /** Returns a finding if a plan cut every dependency in turn, and no action noticed. */
  static Evidence evidence(ActionHistory run) {
    List<AppliedFault> outages = run.faults().outages();
    if (!cutsEveryDependency(run.history())
        || run.observers().stream().anyMatch(one -> !one.declared().rule().isInvariant())
        || !outages.stream().allMatch(outage -> isUnnoticed(outage, run))) {
      return Evidence.none();
    } else if (outages.isEmpty()) {
      var open = Obligation.open(Obligation.Kind.CHECK, "invariants");
      return Evidence.of(
          List.of(open.notApplicable("no outage showed that the actions reach a dependency")));
    }
    return Evidence.missing(
        Gap.Cause.NOTHING_TO_CHECK,
        "invariants",
        "No action failed or waited while its dependencies were cut off, so nothing shows that the"
            + " actions reach them: check the request, or declare an Effect.");
  }

  private static boolean cutsEveryDependency(History history) {
    return Events.all(history, RunEvent.Agenda.class).anyMatch(one -> one.event().sparesNothing());
  }

  /**
   * Returns whether the actions that began during an outage all succeeded, most of them within it.
   */
  private static boolean isUnnoticed(AppliedFault outage, ActionHistory run) {
    long from = outage.began().time();
    long to = outage.healing().time();
    var begun =
        run.attempts().stream()
            .filter(one -> one.invocation().time() >= from && one.invocation().time() < to)
            .toList();
    return begun.stream().allMatch(one -> one.outcome() == Op.Type.OK)
        && 2 * begun.stream().filter(one -> one.last().time() < to).count() > begun.size();
  }
}
