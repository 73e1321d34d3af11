package dev.ordeal.nemesis.internal.experiments.sessions;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.rules.FailedRestarts;
import dev.ordeal.harness.internal.run.Control;
import dev.ordeal.harness.internal.run.TrialRun;
import java.util.List;
import java.util.Optional;

/**
 * Finds out whether a later session failed only because a stub, a running service or the test
 * itself has kept state. The first session has shown that a clean stack works.
 */
record OldState(Stacks stacks, Control control) {
  /** Returns the folder of a control that ran after a doubtful session, and failed too. */
  Optional<String> failedControl(SessionRunner session, List<SessionRunner> earlier) {
    if (!isDoubtful(session)
        || session.number() == 1
        || earlier.stream().anyMatch(one -> one.number() == 1 && isUnusable(one))
        || Thread.currentThread().isInterrupted()) {
      return Optional.empty();
    }
    Control.Finished finished = control.now();
    boolean works =
        finished.result().map(TrialRun.Result::verdict).filter(OldState::works).isPresent();
    return works ? Optional.empty() : Optional.of(finished.folder());
  }

  private boolean isDoubtful(SessionRunner session) {
    if (!session.hasAnomalies()) {
      return isUnusable(session);
    }
    return session.anomalies().stream().noneMatch(one -> one.name().equals(FailedRestarts.ANOMALY))
        && (stacks.mayMisreadOldData() || (session.hasFailedEarly() && !stacks.isIndependent()));
  }

  private static boolean isUnusable(SessionRunner session) {
    return session.hasFailedEarly()
        || (!session.hasAnomalies() && !session.findings(Gap.Cause.OBSERVER_MISMATCH).isEmpty());
  }

  /** A short load may leave obligations unmet, which is no failure. */
  private static boolean works(Verdict verdict) {
    return verdict.anomalies().isEmpty()
        && verdict.evidence().causes().stream()
            .noneMatch(gap ->
                gap.isOfRecovery()
                    || gap.cause() == Gap.Cause.NO_SUCCESS
                    || gap.cause().obligation() == Obligation.Kind.OBSERVER);
  }
}
