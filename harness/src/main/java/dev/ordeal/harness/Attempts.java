package dev.ordeal.harness;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.results.run.Outcome;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which runs with an unexpected outcome may be repeated without hiding a defect.
 *
 * @param limit how often a seed is run at most
 */
record Attempts(int limit, Predicate<Run> isRepeatable) {
  /** The causes of the gap that a fault leaves if it was not applied, confirmed or exercised. */
  private static final Set<Gap.Cause> OF_FAULTS =
      EnumSet.of(
          Gap.Cause.NO_TARGET,
          Gap.Cause.OVERLAPPING_FAULT,
          Gap.Cause.FAULT_NOT_APPLIED,
          Gap.Cause.FAULT_UNCONFIRMED,
          Gap.Cause.FAULT_WITHOUT_LOAD);

  /** For a test that expects an anomaly: repeats every run without a violation. */
  static Attempts atAnomaly(int limit) {
    return new Attempts(limit, run -> run.outcome() != Outcome.INVALID);
  }

  /** For a test that expects a valid run: repeats a run that lacks nothing but a fault's effect. */
  static Attempts atValidRun(int limit) {
    return new Attempts(
        limit,
        run -> run.outcome() == Outcome.INCONCLUSIVE && lacksOnlyFaults(run.verdict().evidence()));
  }

  /**
   * Each fault that missed leaves one gap, which a gap about overlapping faults may explain. Any
   * further gap may be the system's doing.
   */
  private static boolean lacksOnlyFaults(Evidence evidence) {
    long missed =
        evidence.faults().values().stream()
            .filter(fault -> fault.bit() == 0 || fault.inFlight() == 0)
            .count();
    long overlaps =
        evidence.causes().stream()
            .filter(gap -> gap.cause() == Gap.Cause.OVERLAPPING_FAULT)
            .count();
    return missed > 0
        && evidence.gaps().size() - overlaps == missed
        && evidence.causes().stream().map(Gap::cause).allMatch(OF_FAULTS::contains);
  }
}
