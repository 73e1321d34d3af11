package dev.ordeal.checkers.linearizable.internal.witness;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.problem.SmallProblem;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Computes a witness that proves a violation of the history, and not only of its own operations.
 *
 * <p>{@link MinimalWitness} sees a few operations at a time. It may therefore keep a correct read
 * that is illegal only because the operations that produced its value are omitted. Such a witness
 * is rejected by {@link OmittedOperations} and built again from more of the history.
 */
public final class ProvenWitness {
  private ProvenWitness() {}

  /**
   * Returns the refutation with a small witness, or an undecided result if the rest of the history
   * explains its operations. The caller must confirm the witness.
   *
   * @param isChosen whether an algorithm selected the operations as a witness, rather than listing
   *     all that had begun
   */
  public static <S> Decision of(
      Problem problem, Model<S> model, Refuted found, boolean isChosen, Deadline deadline) {
    Decision small = shrink(problem, model, found, isChosen, deadline);
    if (!isChosen || small == found || !(small instanceof Refuted other)) {
      return small;
    }
    // After the deadline, nothing shows that another witness has the algorithm's violation.
    boolean isDoubtful =
        deadline.isOver()
            || other.blamed() >= 0
                && model.isPure(problem.call(other.blamed()))
                && BreakingPoint.isLinearizableThrough(
                    IntStream.of(other.operations()).map(problem::completion).max().orElseThrow(),
                    problem,
                    model);
    return isDoubtful ? found : small;
  }

  private static <S> Decision shrink(
      Problem problem, Model<S> model, Refuted found, boolean isChosen, Deadline deadline) {
    Decision small = new MinimalWitness<>(problem, model, found, isChosen, deadline).find();

    // Without its context, an operation may seem to show another anomaly than the algorithm found.
    if (isChosen
        && small instanceof Refuted less
        && less.operations().length < found.operations().length
        && (!less.name().equals(found.name())
            || isExplainedBy(found.operations(), problem, model, less.operations()))
        && OmittedOperations.areUndecided(problem, model, less.operations(), deadline)) {
      return found;
    }
    if (found.isLaw()
        || !missesViolation(problem, found, small)
            && !blamesLegalUpdate(problem, model, found, small)
            && !isExplained(problem, model, small, deadline)) {
      return small;
    }
    var minimal = new MinimalWitness<>(problem, model, found, false, deadline);
    Decision again = isChosen ? minimal.findAmongMore() : small;
    if (isChosen
        && again instanceof Refuted
        && !blamesLegalUpdate(problem, model, found, again)
        && !isExplained(problem, model, again, deadline)) {
      return again;
    }
    var oracle = WitnessBudgets.ofSearches(problem, model, found, deadline);
    int[] proving = Narrowing.proving(problem, model, oracle);
    // If the budget ran out, the original operations may be the fewest that prove the violation.
    boolean isOriginalBetter =
        missesViolation(problem, found, found.with(proving))
            || oracle.isSpent()
                && found.operations().length < proving.length
                && !isExplained(problem, model, found, deadline);
    Decision best = isOriginalBetter ? found : minimal.explained(proving);
    // The graph may be unable to reject a witness that is a whole linearizable history.
    boolean isWrong =
        best == found
            ? isExplained(problem, model, found, deadline)
            : proving.length > SmallProblem.MOST
                && WitnessBudgets.ofSearches(problem, model, found, deadline).decide(problem)
                    instanceof Ordered;
    return isWrong
        ? new Undecided(
            found.operations().length
                + " operations were reported as non-linearizable, but have a legal order among the"
                + " other operations",
            found.steps())
        : best;
  }

  /**
   * Returns whether all results of a witness lie in the prefix that is known to be linearizable.
   */
  static boolean missesViolation(Problem problem, Refuted found, Decision decision) {
    return found.prefix().events() > 0
        && decision instanceof Refuted witness
        && IntStream.of(witness.operations())
            .filter(one -> !problem.isOptional(one))
            .allMatch(one -> problem.intervals().end()[one] < found.prefix().events());
  }

  /**
   * Returns whether a witness breaks at an update through which the history is linearizable, such
   * as a release whose acquire was dropped.
   */
  private static boolean blamesLegalUpdate(
      Problem problem, Model<?> model, Refuted found, Decision decision) {
    int blamed = decision != found && decision instanceof Refuted witness ? witness.blamed() : -1;
    return blamed >= 0
        && !model.isPure(problem.call(blamed))
        && (problem.intervals().end()[blamed] < found.prefix().events()
            || BreakingPoint.isLinearizableThrough(problem.completion(blamed), problem, model));
  }

  /**
   * Returns whether a few operations explain a witness. The whole history may be too long to tell.
   */
  static <S> boolean isExplainedBy(int[] few, Problem problem, Model<S> model, int[] witness) {
    int[] both =
        IntStream.concat(IntStream.of(few), IntStream.of(witness)).sorted().distinct().toArray();
    int[] places = IntStream.of(witness).map(one -> Arrays.binarySearch(both, one)).toArray();
    return OmittedOperations.explain(problem.only(both), model, places, Deadline.NONE);
  }

  private static <S> boolean isExplained(
      Problem problem, Model<S> model, Decision decision, Deadline deadline) {
    return decision instanceof Refuted witness
        && OmittedOperations.explain(problem, model, witness.operations(), deadline);
  }
}
