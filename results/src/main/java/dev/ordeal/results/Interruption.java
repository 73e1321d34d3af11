package dev.ordeal.results;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.JudgedPart;
import dev.ordeal.results.run.Outcome;
import java.util.Optional;

/**
 * Determines whether a run was interrupted before its end, and why. If a killed run is rechecked
 * later, its stored verdict records the interruption as an evidence gap.
 */
final class Interruption {
  private static final String BEGIN = "The history is incomplete: ";
  private static final String KILLED =
      BEGIN + "the run was killed before it was checked. Run the trial again.";
  private static final String BROKE =
      BEGIN + "the trial aborted with an error. Fix the error and run it again.";

  private static final String LOST =
      BEGIN + "a machine was lost during the run. Run the trial again.";

  private Interruption() {}

  static Optional<String> of(Optional<Conclusion> conclusion) {
    if (conclusion.isEmpty()) {
      return Optional.of(KILLED);
    }
    Conclusion end = conclusion.get();
    return end.outcome() == Outcome.HARNESS_FAILURE && !end.isBrokenChecker()
        ? Optional.of(BROKE)
        : end.verdict().flatMap(Interruption::told);
  }

  private static Optional<String> told(Verdict verdict) {
    return verdict.evidence().causes().stream()
        .filter(gap -> gap.cause() == Gap.Cause.INTERRUPTED)
        .map(Gap::text)
        .findFirst()
        .or(() -> JudgedPart.of(verdict).map(part -> LOST));
  }
}
