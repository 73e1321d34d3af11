package dev.ordeal.checkers.linearizable.internal.counters;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.linearizable.internal.problem.Intervals;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;

/**
 * Orders the updates between two reads by a bounded depth-first search. Their sum is the same in
 * any order, but a transfer must not overdraw its account.
 */
record Segment<S>(Problem problem, Intervals order, Model<S> model, Amounts amounts) {
  private static final long WORK_PER_STEP = 20;

  /** The result of a search. */
  sealed interface Result<S> {}

  /** A legal order, and the state after it. */
  record Legal<S>(List<Integer> operations, S state) implements Result<S> {}

  /** No order was found that gets past this update. */
  record Stuck<S>(int update) implements Result<S> {}

  private record Frame<S>(S state, List<Integer> enabled, Iterator<Integer> untried) {
    Frame(S state, List<Integer> enabled) {
      this(state, enabled, enabled.iterator());
    }
  }

  /**
   * Searches for a legal order of updates.
   *
   * @param updates in ascending order
   * @param needsAll whether the indeterminate ones must take effect too
   * @param deadEnds how often the search may backtrack
   */
  Result<S> arrange(S initial, int[] updates, boolean needsAll, long deadEnds) {
    var left = new BitSet();
    var needed = new BitSet();
    for (int i = 0; i < updates.length; i++) {
      left.set(i);
      needed.set(i, needsAll || !order.isOptional(updates[i]));
    }
    var path = new ArrayList<Integer>();
    var failed = new HashSet<BitSet>();
    var frames = new ArrayDeque<Frame<S>>();
    frames.push(new Frame<>(initial, enabled(updates, left)));
    int furthest = -1;
    while (left.intersects(needed)) {
      Budget.spend(WORK_PER_STEP);
      Frame<S> frame = frames.element();
      int due = updates[frame.enabled.get(0)];
      if (furthest < 0 || order.end()[due] > order.end()[furthest]) {
        furthest = due;
      }
      if (frame.untried.hasNext()) {
        int next = frame.untried.next();
        left.clear(next);
        if ((failed.isEmpty() || !failed.contains(left))
            && model.step(frame.state, problem.call(updates[next])) instanceof To<S> to) {
          path.add(next);
          frames.push(new Frame<>(to.state(), enabled(updates, left)));
        } else {
          left.set(next);
        }
      } else if (path.isEmpty() || failed.size() >= deadEnds) {
        return new Stuck<>(furthest);
      } else {
        failed.add((BitSet) left.clone());
        Budget.hold((long) failed.size() * left.size() / Byte.SIZE);
        frames.pop();
        left.set(path.removeLast());
      }
    }
    return new Legal<>(path.stream().map(i -> updates[i]).toList(), frames.element().state);
  }

  /** Returns the updates that may come next: the first to end, those that fund it, the others. */
  private List<Integer> enabled(int[] updates, BitSet left) {
    var enabled = new ArrayList<Integer>();
    int end = Intervals.NEVER;
    for (int i = left.nextSetBit(0);
        i >= 0 && order.begin()[updates[i]] < end;
        i = left.nextSetBit(i + 1)) {
      enabled.add(i);
      end = Math.min(end, order.end()[updates[i]]);
    }
    Budget.spend(enabled.size());
    enabled.sort(Comparator.comparingInt(i -> order.end()[updates[i]]));
    if (enabled.size() > 2) {
      String debited = amounts.move(updates[enabled.get(0)]).from();
      enabled
          .subList(1, enabled.size())
          .sort(Comparator.comparing(i -> !amounts.move(updates[i]).to().equals(debited)));
    }
    return enabled;
  }
}
