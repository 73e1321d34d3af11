package dev.ordeal.checkers.linearizable.internal.witness;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a suffix of a long non-linearizable history that is not linearizable on its own, so that
 * the whole history need not be searched repeatedly while a witness is minimised.
 *
 * <p>The history is usually linearizable up to its last invocation. The suffix is assembled from
 * three parts:
 *
 * <ul>
 *   <li>The last steps of that linearization, except those that are illegal without the earlier
 *       steps. Each attempt takes twice as many steps as the previous one.
 *   <li>All operations that were in flight at the last invocation, or that it lacks. One of them
 *       causes the violation.
 *   <li>For each operation in flight, the operation that last made its result legal, however long
 *       ago, with the steps since the overwrite before it.
 * </ul>
 *
 * <p>If an operation in flight was legal somewhere in the linearization, it must also be legal
 * somewhere in the suffix.
 */
final class ImpossibleSuffix<S> {
  private static final int SMALLEST = 16;
  private static final int[] NONE = {};

  private final Problem problem;
  private final Model<S> model;
  private final Oracle<S> oracle;
  private final Call[] calls;
  private final int[] order;
  private final int[] open;
  private final BitSet legal;

  /** Operations of the order that made an open one legal. */
  private final BitSet reasons = new BitSet();

  /** Starts from the order that the failed search reached, or searches again if that is empty. */
  ImpossibleSuffix(Problem problem, Model<S> model, Oracle<S> oracle, int[] reached) {
    this.problem = problem;
    this.model = model;
    this.oracle = oracle;
    calls = problem.calls();
    int[] events = problem.events();
    int count = events.length;
    while (count > 0 && (events[count - 1] & 1) == 1) {
      count--;
    }
    boolean isLong = problem.size() > 2 * SMALLEST;
    int[] known = isLong ? reached : NONE;
    if (isLong
        && known.length == 0
        && oracle.decide(problem.until(count)) instanceof Ordered ordered) {
      known = ordered.order();
    }
    order = replayed(known, new BitSet(), 0);
    var placed = new BitSet();
    IntStream.of(order).forEach(placed::set);
    int[] end = problem.intervals().end();
    int from = count;
    open =
        IntStream.range(0, problem.size()).filter(i -> end[i] >= from || !placed.get(i)).toArray();
    legal = legalSomewhere(order, reasons);
  }

  /**
   * Returns operations that include {@code needed} and are not linearizable on their own; possibly
   * all operations.
   */
  int[] with(int[] needed) {
    var kept = (BitSet) reasons.clone();
    IntStream.of(needed).forEach(kept::set);
    for (int size = SMALLEST; size < order.length && !oracle.isSpent(); size *= 2) {
      int[] end = replayed(order, kept, order.length - size);
      var now = legalSomewhere(end, new BitSet());
      now.flip(0, problem.size());
      int[] suffix =
          Stream.of(end, open, needed).flatMapToInt(IntStream::of).sorted().distinct().toArray();
      if (!now.intersects(legal) && oracle.isImpossible(problem, suffix)) {
        return suffix;
      }
    }
    return IntStream.range(0, problem.size()).toArray();
  }

  /**
   * Replays the {@code kept} operations and the order from a position on, and returns the steps
   * that are legal.
   */
  private int[] replayed(int[] whole, BitSet kept, int from) {
    oracle.replayed(whole.length - from + kept.cardinality());
    int[] left = new int[whole.length];
    int size = 0;
    S state = model.initial();
    for (int i = 0; i < whole.length; i++) {
      if ((i >= from || kept.get(whole[i]))
          && model.step(state, calls[whole[i]]) instanceof To<S> to) {
        state = to.state();
        left[size++] = whole[i];
      }
    }
    return Arrays.copyOf(left, size);
  }

  /**
   * Returns the open operations that are legal somewhere in a sequence, and records the operation
   * that last made each legal.
   */
  private BitSet legalSomewhere(int[] sequence, BitSet makers) {
    var found = new BitSet();
    for (int one : open) {
      if (problem.isOptional(one) || model.isBlind(calls[one]) || oracle.isSpent()) {
        continue;
      }
      oracle.replayed(2L * sequence.length);
      int maker = -1;
      boolean was = model.step(model.initial(), calls[one]) instanceof To;
      boolean ever = was;
      S state = model.initial();
      for (int at = 0; at < sequence.length; at++) {
        int operation = sequence[at];
        if (model.step(state, calls[operation]) instanceof To<S> to) {
          boolean is = model.step(to.state(), calls[one]) instanceof To;
          maker = is && !was ? at : maker;
          ever |= is;
          was = is;
          state = to.state();
        }
      }
      found.set(one, ever);
      if (maker >= 0) {
        int first = maker;
        while (first >= 0 && !model.isOverwrite(calls[sequence[first]])) {
          first--;
        }
        Arrays.stream(sequence, first < 0 ? maker : first, maker + 1).forEach(makers::set);
      }
    }
    return found;
  }
}
