package dev.ordeal.checkers.actions.internal;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import java.util.List;
import java.util.Set;

/** An effect that may be lost needs no particular action, but its consumer must keep working. */
public final class OptionalEffects {
  private OptionalEffects() {}

  /**
   * Returns whether an effect used to occur regularly, and follows no action of the current phase.
   *
   * @param acknowledged the acknowledged actions of its kind, in order
   * @param phase the position at which the phase began
   */
  public static boolean hasStopped(
      Declaration effect, List<Action> acknowledged, Set<Object> shown, int phase) {
    int streak = 0;
    int all = 0;
    int followed = 0;
    boolean wasFrequent = false;
    boolean wasRegular = false;
    boolean wasTried = false;
    for (Action action : acknowledged) {
      streak = shown.contains(action.id()) ? streak + 1 : 0;
      wasRegular |= streak >= Thresholds.REGULAR_STREAK;
      all++;
      if (streak > 0) {
        followed++;
        wasFrequent =
            followed >= Thresholds.REGULAR_STREAK && Thresholds.REGULAR_DIVISOR * followed >= all;
      }
      if (action.attempts().get(0).last().index() >= phase) {
        if (streak > 0) {
          return false;
        }
        wasTried = true;
      }
    }
    return effect.rule() == Rule.AT_MOST_ONCE && (wasRegular || wasFrequent) && wasTried;
  }
}
