package dev.ordeal.checkers.linearizable.internal.witness;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.problem.SmallProblem;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A violation by a compare-and-set that took effect although its comparison cannot have held. If a
 * client reads its value before it completes, the history first breaks at that read, which is
 * correct.
 *
 * @param problem the operations without such reads
 * @param witness a minimal witness that contains the compare-and-set
 */
public record IllegalSource(Problem problem, Refuted witness) {
  /** Returns the violation behind a read of a witness, if there is one. */
  public static Optional<IllegalSource> behind(
      Problem problem, Model<?> model, Refuted found, Deadline deadline) {
    if (!model.knows("cas")) {
      return Optional.empty();
    }
    int[] reads =
        IntStream.of(found.operations())
            .filter(one -> model.role(problem.call(one)) instanceof Role.Read)
            .toArray();
    if (reads.length > SmallProblem.MOST) {
      return Optional.empty();
    }
    int[] sources =
        IntStream.range(0, problem.size())
            .filter(
                one -> IntStream.of(reads).anyMatch(read -> observes(problem, model, read, one)))
            .filter(one -> IntStream.of(found.operations()).noneMatch(shown -> shown == one))
            .toArray();
    if (sources.length == 0) {
      return Optional.empty();
    }
    Problem rest =
        problem.only(
            IntStream.range(0, problem.size())
                .filter(read ->
                    IntStream.of(sources).noneMatch(one -> observes(problem, model, read, one)))
                .toArray());
    if (WitnessBudgets.ofSearches(problem, model, found, deadline).decide(rest)
            instanceof Refuted other
        && ProvenWitness.of(rest, model, other, false, deadline) instanceof Refuted small
        && IntStream.of(small.operations())
            .map(rest::invocation)
            .map(problem::operationAt)
            .anyMatch(one -> Arrays.binarySearch(sources, one) >= 0)) {
      return Optional.of(new IllegalSource(rest, small));
    }
    return Optional.empty();
  }

  /**
   * Returns whether a read returned the value of a successful compare-and-set before that
   * completed.
   */
  private static boolean observes(Problem problem, Model<?> model, int read, int source) {
    return problem.completion(read) < problem.completion(source)
        && !problem.isOptional(source)
        && !problem.precedes(read, source)
        && model.role(problem.call(source)) instanceof Role.CompareAndSet cas
        && model.role(problem.call(read)).equals(new Role.Read(cas.to()));
  }
}
