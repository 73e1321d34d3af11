package dev.ordeal.checkers.linearizable.internal.witness;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.linearizable.internal.Algorithms;
import dev.ordeal.checkers.linearizable.internal.algorithm.ByIntervals;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.search.GeneralSearch;
import dev.ordeal.checkers.linearizable.internal.search.SharedWork;
import java.util.function.Supplier;

/**
 * Tests whether subsets of a history's operations are linearizable, for use in minimising a
 * witness. Each test runs the general linearizability search, and all tests share one work budget.
 */
final class Oracle<S> {
  /** The cost of setting up a search, in steps per operation. */
  private static final int SETUP = 4;

  private final Model<S> model;
  private final long stepsEach;
  private final SharedWork budget;

  Oracle(Model<S> model, long stepsEach, SharedWork budget) {
    this.model = model;
    this.stepsEach = stepsEach;
    this.budget = budget;
  }

  boolean isSpent() {
    return budget.isSpent();
  }

  Deadline deadline() {
    return budget.deadline();
  }

  /**
   * Charges steps of the model that were taken outside a search. They are cheap, because nothing is
   * cached.
   */
  void replayed(long steps) {
    budget.spend(2 * steps);
  }

  /**
   * Returns whether the given ascending operations are not linearizable on their own; false if that
   * is unknown.
   */
  boolean isImpossible(Problem problem, int[] operations) {
    // Extracting a subproblem costs time in proportion to the size of the whole problem.
    budget.spend(problem.size() / 8);
    return operations.length > 0 && decide(problem.only(operations)) instanceof Refuted;
  }

  /** Decides a long problem, with a specialised algorithm if one applies. */
  Decision decideByAnyAlgorithm(Supplier<Problem> source) {
    if (isSpent()) {
      return new Undecided("the budget is exhausted", 0);
    }
    Problem part = source.get();
    for (var algorithm : Algorithms.of(model.structure(), deadline(), stepsEach)) {
      Decision decision = ByIntervals.decide(algorithm, part, model);
      budget.spend((long) SETUP * part.size() + decision.steps());
      if (!(decision instanceof Undecided)) {
        return decision;
      }
    }
    return decide(part);
  }

  Decision decide(Problem part) {
    if (isSpent()) {
      return new Undecided("the budget is exhausted", 0);
    }
    budget.spend((long) SETUP * part.size());
    return new GeneralSearch(stepsEach).decide(part, model, budget);
  }
}
