package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.problem.Keys;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.search.MinConflicts;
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
    int[] positions = found.order().clone();
    for (int i = 0; i < positions.length; i++) {
      positions[i] = problem.invocation(positions[i]);
    }
    return new ObjectDecision(key, source, algorithm, new Ordered(positions, found.steps()));
  }

  /** Returns copies of the results of all keys for the same operations in another problem. */
  static List<ObjectDecision> in(List<ObjectDecision> parts, Problem whole, Optional<Keys> keys) {
    return IntStream.range(0, parts.size())
        .mapToObj(i -> parts.get(i).in(() -> keys.map(all -> all.part(i)).orElse(whole)))
        .toList();
  }

  private ObjectDecision in(Supplier<Problem> other) {
    // A prefix that is linearizable in one problem need not be in the other.
    Decision moved =
        decision instanceof Decision.Refuted found ? found.withUnprovenPrefix() : decision;
    return new ObjectDecision(key, other, algorithm, moved);
  }

  /**
   * Searches for linearizations of all keys that respect the ties of a problem.
   *
   * @param parts the results without ties, of which none is a refutation
   */
  static Optional<List<ObjectDecision>> withTies(
      List<ObjectDecision> parts,
      Problem whole,
      Model<?> model,
      Optional<Keys> keys,
      MinConflicts search) {
    int[][] hints =
        parts.stream()
            .map(ObjectDecision::decision)
            .filter(Ordered.class::isInstance)
            .map(one -> Arrays.stream(((Ordered) one).order()).map(whole::operationAt).toArray())
            .toArray(int[][]::new);
    return search
        .find(whole, model, keys, hints)
        .map(found ->
            IntStream.range(0, parts.size())
                .mapToObj(i -> parts.get(i).reordered(whole, found.get(i)))
                .toList());
  }

  private ObjectDecision reordered(Problem whole, Ordered found) {
    String name = found.steps() == 0 ? algorithm : MinConflicts.NAME;
    return of(key, problem, whole, name, found.withMoreSteps(decision.steps()));
  }
}
