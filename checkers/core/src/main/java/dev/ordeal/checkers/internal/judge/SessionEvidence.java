package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.FaultTally;
import dev.ordeal.checkers.Evidence.Tally;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Obligation.Status;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.experiments.Goals;
import dev.ordeal.checkers.internal.rules.FailedRestarts;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Joins the evidence of the sessions of one run.
 *
 * @param all the verdicts of the sessions
 * @param complete those of the sessions that passed the checks of all their experiments
 */
record SessionEvidence(List<Verdict> all, List<Verdict> complete) {
  /** A short session may lack what these findings miss, so one session can show it for all. */
  private static final Set<Cause> SHOWN_ONCE =
      Set.of(
          Cause.NOTHING_TO_CHECK,
          Cause.FAULT_TOO_WEAK,
          Cause.NOT_INVOKED,
          Cause.NO_SUCCESS,
          Cause.LINK_UNMEASURED,
          Cause.CHECKER_UNCONFIRMED,
          Cause.CHECKER_REQUIREMENT);

  /** These follow from any violation that ends a session, unless they name a node that failed. */
  private static final Set<Cause> CONSEQUENCES =
      Set.of(
          Cause.INTERRUPTED,
          Cause.FAULT_NOT_APPLIED,
          Cause.NODE_NOT_RECOVERED,
          Cause.NOTHING_AFTER_FAULT,
          Cause.NOT_MEASURED,
          Cause.HARDLY_EXERCISED);

  /** Returns the findings of a session that count for the run. */
  List<Finding> findings(Verdict session) {
    return Obligations.findings(session).stream()
        .filter(one -> !isConsequence(one.gap(), session) && !isShownElsewhere(one))
        .toList();
  }

  private static boolean isConsequence(Gap gap, Verdict session) {
    if (Goals.isMissed(Goal.APPLICATION_WORK, gap)) {
      // During the fault, a lost write cannot be distinguished from a late one.
      return session.anomalies().stream().anyMatch(Anomaly::isDataLoss);
    }
    // Nothing can be checked on a node that does not start.
    return session.counts().containsKey(FailedRestarts.ANOMALY)
        ? gap.cause().obligation() != Obligation.Kind.LINK
        : !session.anomalies().isEmpty()
            && CONSEQUENCES.contains(gap.cause())
            && !(gap.isOfRecovery() && !gap.subject().isEmpty());
  }

  private boolean isShownElsewhere(Finding finding) {
    return SHOWN_ONCE.contains(finding.gap().cause())
        && !finding.gap().isOfRecovery()
        && complete.stream().anyMatch(other -> shows(other, finding.obligation()));
  }

  /**
   * A check that has what it needs lists no obligation, whereas a function must have been invoked,
   * and a link tested.
   */
  private static boolean shows(Verdict session, Obligation wanted) {
    var own =
        session.evidence().obligations().stream()
            .filter(one -> one.name().equals(wanted.name()))
            .toList();
    return own.isEmpty()
        ? wanted.kind() != Obligation.Kind.OPERATION && wanted.kind() != Obligation.Kind.LINK
        : own.get(0).status() == Status.MET;
  }

  /**
   * Returns the obligations that some session has settled. A waiver is listed wherever it applied.
   */
  List<Obligation> settled() {
    var table = new LinkedHashMap<String, Obligation>();
    var order =
        Comparator.comparing((Obligation one) -> one.status() == Status.WAIVED)
            .thenComparing(Obligation::status);
    all.stream()
        .flatMap(session -> session.evidence().obligations().stream())
        .filter(one -> one.status() != Status.UNMET)
        // The list itself shows which faults did not run.
        .filter(one ->
            one.status() != Status.NOT_APPLICABLE
                || one.kind() != Obligation.Kind.FAULT
                || !FaultTraits.kinds().contains(one.subject()))
        .forEach(one -> table.merge(one.name(), one, BinaryOperator.maxBy(order)));
    return List.copyOf(table.values());
  }

  /** Returns the sums of the tallies, and all notes. */
  Evidence totals() {
    var operations = new LinkedHashMap<String, Tally>();
    var faults = new LinkedHashMap<String, FaultTally>();
    Evidence notes = Evidence.none();
    for (Verdict session : all) {
      session
          .evidence()
          .operations()
          .forEach((f, one) -> operations.merge(f, one, SessionEvidence::sum));
      session
          .evidence()
          .faults()
          .forEach((kind, one) -> faults.merge(kind, one, SessionEvidence::sum));
      notes = notes.and(session.evidence().withoutGaps());
    }
    return notes.and(new Evidence(operations, faults, List.of()));
  }

  private static Tally sum(Tally a, Tally b) {
    return new Tally(
        a.invoked() + b.invoked(), a.ok() + b.ok(), a.fail() + b.fail(), a.info() + b.info());
  }

  private static FaultTally sum(FaultTally a, FaultTally b) {
    return new FaultTally(
        a.applied() + b.applied(),
        a.bit() + b.bit(),
        a.healed() + b.healed(),
        a.inFlight() + b.inFlight(),
        List.of());
  }
}
