package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Gap.Category;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.catalogue.AnomalyTrait;
import dev.ordeal.checkers.internal.rules.StallRule;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.TriggersOf;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The table that decides what follows from the findings of a run. A violation makes a run invalid.
 * Otherwise any finding makes it inconclusive.
 */
public final class VerdictPolicy {
  /** The subject of the check that a lock service still knows its holder after a crash. */
  public static final String LOCK_STATE = "lock-state";

  /** How an exploration treats a run without a violation. */
  enum InExploration {
    /** The run counts as evidence. */
    COUNTS,
    /** The run shows nothing, but other runs can. */
    IGNORED,
    /** The whole exploration is inconclusive. */
    INCONCLUSIVE
  }

  private record Row(
      boolean isWaivable,
      boolean isRepeatable,
      boolean showsNoViolation,
      InExploration exploration) {}

  private static final Set<Cause> LACK_OF_TIME =
      Set.of(
          Cause.NO_SUCCESS,
          Cause.HARDLY_EXERCISED,
          Cause.FAULT_NOT_APPLIED,
          Cause.FAULT_UNCONFIRMED,
          Cause.NO_TARGET,
          Cause.TARGET_DOWN);

  private VerdictPolicy() {}

  private static Row row(Gap finding) {
    return switch (finding.category()) {
      case INCOMPLETE -> new Row(false, false, false, InExploration.INCONCLUSIVE);
      case MISWIRED, NOT_RECOVERED -> new Row(true, false, false, InExploration.INCONCLUSIVE);
      case UNDECIDED -> new Row(true, false, false, InExploration.IGNORED);
      case UNEXERCISED -> new Row(true, false, true, InExploration.IGNORED);
      case FAULT_MISSED -> new Row(true, true, true, InExploration.COUNTS);
    };
  }

  /** Returns all findings that are not waived, the most serious first. */
  public static List<Gap> findings(Verdict verdict) {
    return Obligations.findings(verdict).stream()
        .map(Finding::gap)
        .sorted(Comparator.comparing(Gap::category))
        .toList();
  }

  /** Returns the outcome, in which {@code UNKNOWN} stands for inconclusive. */
  public static Validity outcome(Verdict verdict) {
    return verdict.validity() == Validity.VALID && !findings(verdict).isEmpty()
        ? Validity.UNKNOWN
        : verdict.validity();
  }

  /** Returns whether a user may accept this finding. */
  public static boolean isWaivable(Gap finding) {
    return row(finding).isWaivable();
  }

  /** Returns whether another run may replace this one without hiding a defect. */
  public static boolean isRepeatable(Verdict verdict) {
    return allows(verdict, Row::isRepeatable);
  }

  /**
   * Returns whether a run was checked, and has no violation. Unless it is valid, the plan must have
   * begun, and the system must have served clients, also after the final heal.
   */
  public static boolean showsNoViolation(Verdict verdict, FaultTimeline timeline) {
    boolean hasBegun =
        timeline.kinds().isEmpty()
            || !timeline.faults().isEmpty()
            || !TriggersOf.history(timeline.history()).isEmpty();
    boolean hasServed =
        verdict.evidence().operations().values().stream().anyMatch(tally -> tally.ok() > 0)
            && StallRule.check(timeline.history()).isEmpty();
    return outcome(verdict) == Validity.VALID
        || (hasBegun && hasServed && allows(verdict, Row::showsNoViolation));
  }

  /**
   * Returns the findings of an unfinished run that a longer main phase may resolve. A trigger may
   * never fire, and so is not awaited.
   */
  public static List<Gap> needingMoreLoad(Evidence soFar) {
    return soFar.causes().stream().anyMatch(gap -> gap.cause() == Cause.TRIGGER_NOT_FIRED)
        ? List.of()
        : soFar.causes().stream()
            .filter(gap -> LACK_OF_TIME.contains(gap.cause()) || needsMoreFaults(gap))
            .toList();
  }

  /** Returns whether further turns of the planned faults may resolve a finding. */
  public static boolean needsMoreFaults(Gap finding) {
    return finding.cause() == Cause.CHECK_UNDECIDED
        ? finding.subject().equals(LOCK_STATE)
        : finding.category() == Category.FAULT_MISSED && LACK_OF_TIME.contains(finding.cause());
  }

  /** Returns how an exploration treats a run whose most serious finding is this one. */
  static InExploration inExploration(Gap finding) {
    return row(finding).exploration();
  }

  /** Returns whether the system had not recovered, or not finished its work, when the run ended. */
  public static boolean isStuck(Verdict verdict) {
    return verdict.anomalies().stream().map(Anomaly::name).anyMatch(AnomalyTrait.LIVENESS::isOf)
        || findings(verdict).stream().anyMatch(gap -> gap.category() == Category.NOT_RECOVERED);
  }

  /** Returns whether an anomaly might have ended if a hung connection had. */
  static boolean mayBeDueToHang(Anomaly anomaly) {
    return AnomalyTrait.LIVENESS.isOf(anomaly.name())
        || AnomalyTrait.UNFINISHED.isOf(anomaly.name());
  }

  private static boolean allows(Verdict verdict, Predicate<Row> column) {
    return verdict.validity() == Validity.VALID
        && findings(verdict).stream().map(VerdictPolicy::row).allMatch(column);
  }
}
