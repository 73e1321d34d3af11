package dev.ordeal.results;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.results.run.internal.EarlierFormats;
import dev.ordeal.results.run.internal.JudgedPart;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines whether a run was interrupted before its end, and why. A trial records that in its
 * facts. If a killed run is rechecked later, its stored verdict records it as an evidence gap.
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

  static Optional<String> of(Optional<Conclusion> conclusion, Optional<RecordedFacts> facts) {
    if (conclusion.isEmpty()) {
      return Optional.of(KILLED);
    }
    Conclusion end = conclusion.get();
    if (end.outcome() == Outcome.HARNESS_FAILURE && !end.isBrokenChecker()) {
      return Optional.of(BROKE);
    }
    // The findings of a trial's verdict stand in for its facts only if those were not stored.
    Stream<Gap> findings =
        end.verdict().stream()
            .flatMap(verdict -> verdict.evidence().causes().stream())
            .filter(gap ->
                facts.isPresent()
                    ? gap.text().startsWith(BEGIN)
                    : !EarlierFormats.isEndAtCheck(gap));
    return Stream.concat(facts.flatMap(RecordedFacts::interruption).stream(), findings)
        .filter(gap -> gap.cause() == Gap.Cause.INTERRUPTED)
        .map(Gap::text)
        .findFirst()
        .or(() -> end.verdict().flatMap(JudgedPart::of).map(part -> LOST));
  }

  /** A session that ends early does not interrupt its run, which continues with another. */
  static Optional<String> ofExperiments(Optional<Conclusion> conclusion) {
    if (conclusion.flatMap(Conclusion::verdict).isEmpty()) {
      return Optional.of(conclusion.isEmpty() ? KILLED : BROKE);
    }
    return conclusion.flatMap(Conclusion::verdict).stream()
        .flatMap(verdict -> verdict.evidence().causes().stream())
        .map(Gap::text)
        .filter(List.of(KILLED, BROKE)::contains)
        .findFirst();
  }
}
