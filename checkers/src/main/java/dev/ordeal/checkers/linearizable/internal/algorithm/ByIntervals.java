package dev.ordeal.checkers.linearizable.internal.algorithm;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;

/**
 * Applies an algorithm for interval orders to a problem whose precedence is almost an interval
 * order.
 *
 * <p>Operations whose endpoints have the same timestamp are concurrent, except within one process.
 * Where that exception applies, precedence need not be an interval order: two processes that each
 * complete and invoke an operation at the same instant form a 2+2, which no interval order contains
 * (Fishburn, 1970). Two interval orders bound the true order. The weaker one ignores the exception,
 * and the stronger one follows the line order of the history. If there is no linearization under
 * the weaker order, there is none at all; a linearization under the stronger order is a true one.
 */
public final class ByIntervals {

  private ByIntervals() {}

  /**
   * Returns the algorithm's decision, or an undecided result if the two bounding orders disagree.
   */
  public static Decision decide(Algorithm algorithm, Problem problem, Model<?> model) {
    Decision weak = algorithm.decide(problem, problem.intervals(), model);
    if (!problem.isTied()
        || !(weak instanceof Ordered ordered)
        || problem.keepsProcessOrder(ordered.order())) {
      return weak;
    }
    Decision strong = algorithm.decide(problem, problem.linesAsTimes(), model);
    long steps = weak.steps() + strong.steps();
    if (strong instanceof Ordered found) {
      return new Ordered(found.order(), steps);
    }
    String reason =
        strong instanceof Refuted
            ? "the verdict depends on consecutive operations of one process that share a timestamp"
            : ((Undecided) strong).reason();
    return new Undecided(reason, steps);
  }
}
