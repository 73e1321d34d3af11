package dev.ordeal.checkers.linearizable.internal.witness;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.linearizable.internal.Algorithms;
import dev.ordeal.checkers.linearizable.internal.algorithm.ByIntervals;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.problem.SmallProblem;
import dev.ordeal.checkers.linearizable.internal.search.GeneralSearch;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Finds the moment at which a witness violates linearizability: the first completion after which
 * its operations have no linearization, whatever the outcome of those still in flight. Operations
 * that complete later are in the witness only to show that they were in flight.
 */
public final class BreakingPoint {
  private static final long BUDGET_STEPS = 10_000;

  private BreakingPoint() {}

  /**
   * Returns the history position of that completion, or an empty optional if the witness is too
   * large.
   */
  static <S> OptionalInt of(Problem problem, Model<S> model, int[] witness) {
    if (witness.length > SmallProblem.MOST) {
      return OptionalInt.empty();
    }
    Problem few = problem.only(witness);
    int[] events = few.events();
    OptionalInt last = OptionalInt.empty();
    // The breaking point is usually near the end, so search backwards.
    for (int at = events.length - 1; at >= 0; at--) {
      boolean isEnd = (events[at] & 1) == 1;
      if (isEnd && last.isPresent() && !isRefuted(few.until(at + 1), model)) {
        return last;
      }
      last = isEnd ? OptionalInt.of(few.completion(events[at] >> 1)) : last;
    }
    return last;
  }

  /**
   * Returns the breaking point of an algorithm's selection, which may lack the updates that justify
   * its first results. Skips the completions up to which the history is linearizable.
   */
  public static <S> OptionalInt inHistory(Problem problem, Model<S> model, int[] witness) {
    OptionalInt alone = of(problem, model, witness);
    int[] ends =
        IntStream.of(witness)
            .map(problem::completion)
            .filter(at -> alone.isPresent() && at >= alone.getAsInt())
            .sorted()
            .toArray();
    return IntStream.of(ends)
        .filter(at -> at == ends[ends.length - 1] || !isLinearizableThrough(at, problem, model))
        .findFirst();
  }

  /** Returns whether an algorithm linearizes the history up to a completion without a search. */
  static boolean isLinearizableThrough(int completion, Problem problem, Model<?> model) {
    int operation = problem.operationAt(problem.history().partner(completion));
    Problem prefix =
        problem.until(problem.intervals().end()[operation] + 1).withoutIndeterminateReads(model);
    return Algorithms.of(model.structure()).stream()
        .anyMatch(one -> ByIntervals.decide(one, prefix, model) instanceof Decision.Ordered);
  }

  /** Returns the rule that the operation at the breaking point violates, if a search finds it. */
  static <S> Optional<Illegal<S>> rule(Problem few, Model<S> model, int completion) {
    int breaking = few.operationAt(few.history().partner(completion));
    Problem before = few.until(few.intervals().end()[breaking]);
    if (!(search(before, model) instanceof Decision.Ordered ordered)) {
      return Optional.empty();
    }
    S state = model.initial();
    for (int one : ordered.order()) {
      if (one != breaking && model.step(state, before.call(one)) instanceof To<S> to) {
        state = to.state();
      }
    }
    return model.step(state, few.call(breaking)) instanceof Illegal<S> rule
        ? Optional.of(rule)
        : Optional.empty();
  }

  static <S> boolean isRefuted(Problem few, Model<S> model) {
    return search(few, model) instanceof Refuted;
  }

  /** Searches a few operations, with a budget so small that it needs no deadline. */
  static <S> Decision search(Problem few, Model<S> model) {
    return new GeneralSearch(BUDGET_STEPS).decide(few, model);
  }
}
