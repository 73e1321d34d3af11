package dev.ordeal.checkers.linearizable.internal.search;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.stream.IntStream;

/**
 * The general linearizability search, which can decide any history of any model given enough time.
 * See {@link LoweJustInTime} for the algorithm.
 *
 * @param budgetSteps the number of steps after which the search gives up
 * @param deadline the time at which the search gives up at the latest
 * @param bytes the memory limit for the current configurations and their lineage
 */
public record GeneralSearch(long budgetSteps, Deadline deadline, long bytes) {
  /** The name of the algorithm, as verdicts show it. */
  public static final String NAME = LoweJustInTime.NAME;

  /** The beam widths to try in turn. A narrow beam usually finds a linearization quickly. */
  private static final int[] WIDTHS = {16, 16, 256, 256, Integer.MAX_VALUE};

  /** The number of initial beams that are eager. */
  private static final int EAGER = 3;

  /** The memory limit for searches that run many times, where large ones are not worthwhile. */
  private static final long FEWER_BYTES = 32L << 20;

  /** Creates a search with a step budget and no deadline. */
  public GeneralSearch(long budgetSteps) {
    this(budgetSteps, Deadline.NONE);
  }

  /** Creates a search that may use all the memory that the deadline allows. */
  public GeneralSearch(long budgetSteps, Deadline deadline) {
    this(budgetSteps, deadline, Budget.memory(deadline));
  }

  /** Searches for an order of the operations. */
  public <S> Decision decide(Problem problem, Model<S> model) {
    return decide(problem, model, SharedWork.until(deadline), bytes);
  }

  /**
   * Searches for an order of the operations, charging a budget that is shared with other searches.
   */
  public <S> Decision decide(Problem problem, Model<S> model, SharedWork budget) {
    return decide(
        problem, model, budget, Math.min(FEWER_BYTES, Budget.memory(budget.deadline()) / 4));
  }

  private <S> Decision decide(Problem problem, Model<S> model, SharedWork budget, long most) {
    return Budget.search(
        Budget.UNLIMITED,
        () -> search(problem, model, budget, most),
        limit -> new Undecided("the search ran out of memory", 0));
  }

  private <S> Decision search(Problem problem, Model<S> model, SharedWork budget, long most) {
    var automaton = new Automaton<>(problem, model, budget);
    Decision decision = new Undecided("nothing was searched", 0);
    int met = 0;
    long optional = IntStream.range(0, problem.size()).filter(problem::isOptional).count();
    for (int i = optional > Beam.MANY_OPTIONAL ? 0 : 1; i < WIDTHS.length; i++) {
      var beam = new Beam(WIDTHS[i], i < EAGER, /* isFrugal= */ i == 0, met);
      long spent = decision.steps();
      decision =
          new LoweJustInTime<>(problem, model, automaton, beam, budget, budgetSteps - spent, most)
              .decide()
              .withMoreSteps(spent);
      boolean isLast = budget.isSpent() || decision.steps() > budgetSteps;
      if (!beam.isTruncated() || decision instanceof Ordered || isLast) {
        return decision;
      }
      met = beam.met(0);
    }
    return decision;
  }
}
