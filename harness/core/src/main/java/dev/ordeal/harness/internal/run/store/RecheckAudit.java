package dev.ordeal.harness.internal.run.store;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.audit.CheckerAudit;
import dev.ordeal.results.Deadlines;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.recheck.Recheck;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Rechecks each run from its folder as soon as it is stored, and compares the outcome and the codes
 * with the trial's. It is off unless Ordeal's own tests turn it on.
 */
public final class RecheckAudit {
  private static volatile @Nullable Consumer<AssertionError> listener;

  private RecheckAudit() {}

  /** Turns the audit on. The JUnit extension {@code RecheckedRuns} calls this by reflection. */
  public static void reportTo(Consumer<AssertionError> disagreements) {
    listener = disagreements;
  }

  static void stored(Path directory, Verdict verdict, Checker checker) {
    var disagreements = listener;
    if (disagreements != null) {
      disagreement(directory, verdict, checker).ifPresent(disagreements);
    }
  }

  private static Optional<AssertionError> disagreement(
      Path directory, Verdict verdict, Checker own) {
    try {
      StoredRun run = StoredRun.open(directory);
      if (hasGivenUp(verdict) || hasDefect(verdict) || run.missing().isPresent()) {
        return Optional.empty();
      }
      var recheck = new Recheck(run, run.history());
      // The trial's own checker stands in for one that the command line would need a provider for.
      Checker checker =
          run.info().options().containsKey(Recheck.CUSTOM_CHECKER)
              ? own
              : Recheck.checkerOf(run.info()).orElse(own);
      Checker audited = CheckerAudit.around(run.info().checker(), checker);
      Verdict checked = Deadlines.in(Deadlines.STANDARD).judge(audited, recheck.historyToCheck());
      Verdict again = recheck.verdict(recheck.completed(checked));
      return hasGivenUp(again) || summary(again).equals(summary(verdict))
          ? Optional.empty()
          : Optional.of(
              new AssertionError(
                  "%s was %s, but rechecks as %s"
                      .formatted(directory, summary(verdict), summary(again))));
    } catch (RuntimeException failure) {
      return Optional.of(new AssertionError(directory + " cannot be rechecked", failure));
    }
  }

  /** A check that ran out of time depends on the machine, and not only on the history. */
  private static boolean hasGivenUp(Verdict verdict) {
    return verdict.evidence().causes().stream()
            .anyMatch(gap -> gap.cause() == Gap.Cause.CHECK_GAVE_UP)
        || verdict.parts().values().stream().anyMatch(RecheckAudit::hasGivenUp);
  }

  /** A checker with a defect may throw, or may not be a function of the history. */
  private static boolean hasDefect(Verdict verdict) {
    return verdict.evidence().causes().stream()
        .anyMatch(gap -> gap.cause() == Gap.Cause.CHECKER_DEFECT);
  }

  private static String summary(Verdict verdict) {
    return Outcome.of(verdict) + " " + Recheck.codes(verdict);
  }
}
