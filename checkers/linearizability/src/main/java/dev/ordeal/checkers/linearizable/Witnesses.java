package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.explanation.Argument;
import dev.ordeal.checkers.linearizable.internal.explanation.PrecedenceOrder;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.witness.BreakingPoint;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Builds the anomaly that is reported for a non-linearizable object. */
final class Witnesses {
  /** The maximum number of operations for which a precedence graph is useful. */
  private static final int LARGEST_GRAPH = 256;

  private Witnesses() {}

  /** Returns the anomaly for a minimal witness, with an argument why it is not linearizable. */
  static Anomaly explained(
      History history, Model<?> model, ObjectDecision part, Problem problem, Refuted found) {
    var ops = ops(history, problem, found);
    OptionalInt breaks =
        found.blamed() < 0
            ? BreakingPoint.inHistory(problem, model, found.operations())
            : OptionalInt.empty();
    return new Anomaly(
        found.name(),
        because(part, found),
        ops,
        Argument.of(problem, model, found.operations()),
        breaks.isPresent() ? history.get(breaks.getAsInt()) : blamed(problem, model, found, ops));
  }

  /** Returns the anomaly for the operations as they were found, without an argument. */
  static Anomaly unexplained(History history, Model<?> model, ObjectDecision part) {
    var found = (Refuted) part.decision();
    Problem problem = part.problem().get();
    var ops = ops(history, problem, found);
    Op breaks = blamed(problem, model, found, ops);
    return new Anomaly(found.name(), because(part, found), ops, List.of(), breaks);
  }

  /** Returns the completion that a refutation blames, or else the last one that can be illegal. */
  private static Op blamed(Problem problem, Model<?> model, Refuted found, List<Op> ops) {
    int at =
        found.blamed() >= 0
            ? problem.completion(found.blamed())
            : Arrays.stream(found.operations())
                .filter(one -> !isAlwaysLegal(model, problem.call(one)))
                .map(problem::completion)
                .max()
                .orElse(-1);
    return at < 0 ? ops.get(ops.size() - 1) : problem.history().get(at);
  }

  private static boolean isAlwaysLegal(Model<?> model, Model.Call call) {
    Role role = model.role(call);
    return model.isBlind(call) || role instanceof Role.Put || role instanceof Role.Add;
  }

  private static String because(ObjectDecision part, Refuted found) {
    return keyPrefix(part) + found.because();
  }

  static String keyPrefix(ObjectDecision part) {
    return part.key() == null ? "" : "key " + part.key() + ": ";
  }

  private static List<Op> ops(History history, Problem problem, Refuted found) {
    return Arrays.stream(found.operations())
        .boxed()
        .flatMap(o -> Stream.of(problem.invocation(o), problem.completion(o)))
        .filter(index -> index >= 0)
        .sorted()
        .map(history::get)
        .toList();
  }

  /** The edges of the witness' precedence order, by the index of the invocations. */
  static List<List<Integer>> precedence(Problem problem, int[] witness) {
    if (witness.length > LARGEST_GRAPH) {
      return List.of();
    }
    return new PrecedenceOrder(problem, witness)
        .covering().stream().map(edge -> edge.stream().map(problem::invocation).toList()).toList();
  }
}
