package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.OldestItems;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.internal.timeline.ProgressRate;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToLongFunction;

/** Decides whether a system was still working off a backlog when the final phase ended. */
final class Trend {
  private Trend() {}

  /** Returns the times in the final phase at which the backlog was smaller than ever before. */
  static List<Long> improvements(Observed observer, FinalWindow end, ToLongFunction<Op> backlog) {
    var times = new ArrayList<Long>();
    long least = Long.MAX_VALUE;
    for (Op result : observer.after(end.heal())) {
      long size = backlog.applyAsLong(result);
      if (size < least && least != Long.MAX_VALUE) {
        times.add(result.time());
      }
      least = Math.min(least, size);
    }
    return times;
  }

  /** Returns whether another improvement was to be expected, judging by the pauses between them. */
  static boolean isImproving(Observed observer, FinalWindow end, ToLongFunction<Op> backlog) {
    return end.isSlow() || continues(improvements(observer, end, backlog), end);
  }

  /** Returns whether the {@link OldestItems} of an invariant were still being repaired. */
  static boolean isTurningOver(Observed observer, FinalWindow end) {
    var times = new ArrayList<Long>();
    var oldest = OldestItems.NONE;
    for (Op result : observer.after(end.heal())) {
      var items = observer.counts(result).keySet();
      if (Collections.disjoint(oldest.items(), items)) {
        times.clear();
      } else if (oldest.shrinkIn(items)) {
        times.add(result.time());
      }
      oldest = oldest.after(items);
    }
    // Without newer items behind them, the size of the backlog shows any progress.
    return oldest.items().size() < observer.counts(observer.last()).size() && continues(times, end);
  }

  /** Returns whether improvements at these times had not yet stopped at the deadline. */
  static boolean continues(List<Long> times, FinalWindow end) {
    if (times.isEmpty()) {
      return false;
    }
    var rate = ProgressRate.since(times.get(0));
    for (long time : times) {
      rate = rate.at(time);
    }
    return rate.stuckAt(end.stability()) >= end.deadline();
  }
}
