package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.checkers.internal.timeline.ProgressRate;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;

/**
 * Measures under load how often an effect's consumer runs. Without that, a consumer that runs once
 * a minute could not be distinguished from one that hangs.
 *
 * @param start when the first sample was taken
 * @param size the number of ids in the latest sample; negative before the first
 */
record Cadence(long start, int size, ProgressRate growth) {
  static final Cadence UNKNOWN = new Cadence(0, -1, ProgressRate.since(0));

  Cadence after(Declaration effect, Op sample) {
    if (isKnown() || sample.type() != Op.Type.OK) {
      return this;
    }
    int count = effect.size(sample);
    return size < 0
        ? new Cadence(sample.time(), count, ProgressRate.since(sample.time()))
        : new Cadence(start, count, count > size ? growth.at(sample.time()) : growth);
  }

  /** Returns whether the effect has kept growing for longer than two of its longest pauses. */
  boolean isKnown() {
    return growth.last() - start > 2 * growth.longestPause();
  }

  /**
   * Returns for how long the consumer of an effect may be idle, unless the user has set a time. The
   * first check that the system passed has waited for that consumer, so twice its length suffices.
   * Without a check, it is two pauses if they are known, or else half the cap.
   */
  static long longestIdle(
      Declaration effect, History history, List<PassedCheck> checks, FinalWindow window) {
    if (window.allowance() == window.recovery()) {
      return 0;
    }
    int first = history.oks(effect.subject()).findFirst().map(Op::index).orElse(history.size());
    for (PassedCheck check : checks) {
      if (check.ended() > first) {
        return Thresholds.STUCK_PAUSES
            * (history.time(check.ended()) - history.time(check.began()));
      }
    }
    Cadence cadence = UNKNOWN;
    for (Op result : history.oks(effect.f()).filter(one -> one.index() > first).toList()) {
      cadence = cadence.after(effect, result);
    }
    return cadence.isKnown()
        ? Thresholds.STUCK_PAUSES * cadence.growth.longestPause()
        : (window.cap() - window.start()) / 2;
  }
}
