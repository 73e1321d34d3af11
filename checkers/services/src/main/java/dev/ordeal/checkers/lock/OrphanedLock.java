package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.Notation;
import java.util.Optional;

/**
 * Checks the liveness of a lock that may have no lease. A process makes no further requests after
 * an indeterminate operation, so it may hold such a lock forever. The lock is then right to reject
 * all other processes, so their lack of progress is inconclusive.
 *
 * @param progress the liveness checker for a lock that must always become free again
 */
record OrphanedLock(Checker progress) implements Checker {

  @Override
  public Vocabulary vocabulary() {
    return progress.vocabulary();
  }

  @Override
  public Verdict check(History history) {
    Verdict verdict = progress.check(history);
    if (verdict.validity() != Validity.INVALID) {
      return verdict;
    }
    boolean isUnavailable =
        verdict.anomalies().stream()
            .map(Anomaly::breaks)
            .anyMatch(
                op -> op.cause() == FailureCause.NOT_SENT || op.cause() == FailureCause.ERROR);
    return orphan(history)
        .filter(orphan -> !isUnavailable && !wasStuckBefore(history, orphan))
        .map(orphan ->
            Verdict.unknown(Gap.Cause.CHECK_UNDECIDED, explanation(orphan))
                .withStats(verdict.stats()))
        .orElse(verdict);
  }

  /** Returns the first indeterminate completion whose process may hold the lock at the end. */
  private static Optional<Op> orphan(History history) {
    var holder = history.last(Type.OK, "acquire").filter(grant -> !isReleased(history, grant));
    return history
        .clientOps()
        .filter(op -> op.type() == Type.INFO)
        .filter(op ->
            (op.f().equals("acquire") && op.cause() != FailureCause.NOT_SENT)
                || holder.filter(grant -> grant.process() == op.process()).isPresent())
        .findFirst();
  }

  private static boolean isReleased(History history, Op grant) {
    return history
        .oks("release")
        .anyMatch(op -> op.process() == grant.process() && op.index() > grant.index());
  }

  /** Returns whether the lock stopped granting for good while no process could have held it. */
  private static boolean wasStuckBefore(History history, Op orphan) {
    int free =
        Math.max(
            history.last(Type.OK, "acquire").map(Op::index).orElse(-1),
            history.last(Type.OK, "release").map(Op::index).orElse(-1));
    if (free >= 0 && history.f(free).equals("acquire")) {
      return false;
    }
    int firstDoubt = history.partner(orphan.index());
    return history
            .clientOps()
            .filter(op -> op.f().equals("acquire") && op.cause() == FailureCause.REJECTED)
            .filter(op -> history.partner(op.index()) > free && op.index() < firstDoubt)
            .count()
        >= Thresholds.CONSECUTIVE_FAILURES;
  }

  private static String explanation(Op orphan) {
    return ("some processes never acquired the lock, but p%d may still hold it: its %s at %s is"
            + " indeterminate. If the lock expires, specify its lease:"
            + " Locks.exclusive(connector, lease)")
        .formatted(orphan.process(), orphan.f(), Notation.moment(orphan.time()));
  }
}
