package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.search.TieRepair;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The result of the linearizability check for one key, and the algorithm that produced it.
 *
 * @param problem rebuilds the input of the check on demand, so that the inputs for many keys need
 *     not stay in memory
 * @param decision the result; if it holds a linearization, that identifies each operation by the
 *     history index of its invocation
 */
record ObjectDecision(
    @Nullable Object key, Supplier<Problem> problem, String algorithm, Decision decision) {

  static ObjectDecision of(
      @Nullable Object key,
      Supplier<Problem> source,
      Problem problem,
      String algorithm,
      Decision decision) {
    if (!(decision instanceof Ordered found)) {
      return new ObjectDecision(key, source, algorithm, decision);
    }
    int[] positions = Arrays.stream(found.order()).map(problem::invocation).toArray();
    return new ObjectDecision(key, source, algorithm, new Ordered(positions, found.steps()));
  }

  /** Returns a copy for the same operations in another problem. */
  ObjectDecision in(Supplier<Problem> other) {
    return new ObjectDecision(key, other, algorithm, decision);
  }

  /** Makes the linearizations of all keys respect the ties of a problem, if that succeeds. */
  static Optional<List<ObjectDecision>> repaired(
      List<ObjectDecision> parts, Problem whole, Model<?> model, Deadline deadline) {
    int[][] orders =
        parts.stream()
            .map(
                part ->
                    Arrays.stream(((Ordered) part.decision).order())
                        .map(whole::operationAt)
                        .toArray())
            .toArray(int[][]::new);
    if (!TieRepair.repair(whole, model, orders, deadline)) {
      return Optional.empty();
    }
    return Optional.of(
        IntStream.range(0, orders.length)
            .mapToObj(i -> parts.get(i).reordered(whole, orders[i]))
            .toList());
  }

  private ObjectDecision reordered(Problem whole, int[] order) {
    return of(key, problem, whole, algorithm, new Ordered(order, decision.steps()));
  }
}
