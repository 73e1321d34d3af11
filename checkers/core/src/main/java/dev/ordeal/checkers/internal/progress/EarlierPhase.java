package dev.ordeal.checkers.internal.progress;

import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.function.Function;

/** Keeps a fault that follows a heal of all faults from hiding a failure to recover from them. */
public final class EarlierPhase {
  private EarlierPhase() {}

  /** Returns {@link #unlessFailed} for a check that is skipped without a final phase. */
  public static Verdict skippedUnlessFailed(History history, Function<History, Verdict> check) {
    return unlessFailed(EndPhase.skipped(), history, check);
  }

  /**
   * Returns the verdict on a history, unless it is valid without a final phase, and the check fails
   * between the last heal of all faults and the next fault. That is inconclusive, because the fault
   * may have cut the recovery short.
   *
   * @param check checks a prefix of the history that ends in a final phase
   */
  public static Verdict unlessFailed(
      Verdict verdict, History history, Function<History, Verdict> check) {
    if (verdict.validity() != Validity.VALID || EndPhase.begin(history).isPresent()) {
      return verdict;
    }
    Op fault = null;
    boolean isHealed = false;
    for (Op op : Events.ops(history)) {
      if (EventCodec.mayHold(op.f(), HealAll.class)) {
        isHealed = true;
      } else if (isHealed && !EventCodec.isMark(op.f())) {
        isHealed = false;
        fault = op;
      }
    }
    if (fault == null) {
      return verdict;
    }
    Verdict earlier = check.apply(History.of(history.stream().limit(fault.index()).toList()));
    return earlier.validity() == Validity.INVALID
        ? Verdict.unknown(
            Gap.Cause.FINAL_STATE_UNKNOWN,
            "%s. No final phase follows the %s at %s: end the history with a heal and more requests"
                .formatted(
                    earlier.anomalies().get(0).because(), fault.f(), Notation.moment(fault.time())))
        : verdict;
  }
}
