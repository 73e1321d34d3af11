package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.Arrays;
import java.util.function.Supplier;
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
}
