package dev.ordeal.checkers.linearizable.internal.witness;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.internal.judge.Suspects;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.problem.SmallProblem;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Finds the failed updates whose success would make a whole problem linearizable. A problem omits
 * failed operations, so no algorithm can blame one.
 *
 * @param witness the operations of the witness, in ascending order
 */
record FalseFailures<S>(Problem problem, Model<S> model, Oracle<S> oracle, int[] witness) {
  /**
   * Returns the history positions of those failures that began before a completion. Only a few are
   * tried: those of its process during the witness, and then the latest.
   */
  int[] before(int completion) {
    // Each candidate costs a check of the whole problem.
    if (problem.size() > WitnessBudgets.LONGEST || witness.length > SmallProblem.MOST) {
      return new int[0];
    }
    History history = problem.history();
    int first = problem.invocation(witness[0]);
    var key = model.key(problem.call(witness[0]));
    return IntStream.iterate(completion, at -> at >= 0, at -> at - 1)
        .limit(WitnessBudgets.LONGEST)
        .filter(at -> isFailedUpdate(at) && model.key(call(at)).equals(key))
        .boxed()
        .sorted(
            Comparator.comparing(
                at -> history.process(at) != history.process(completion) || at < first))
        .mapToInt(Integer::intValue)
        .limit(SmallProblem.MOST)
        .filter(at -> !oracle.isSpent() && mayExplainWitness(at, completion))
        .limit(Suspects.SHOWN)
        .filter(this::explainsProblem)
        .map(history::partner)
        .toArray();
  }

  private boolean isFailedUpdate(int at) {
    History history = problem.history();
    return history.type(at) == Op.Type.INVOKE
        && history.process(at) != Op.NEMESIS
        && history.outcome(at) == Op.Type.FAIL
        && model.knows(history.f(at))
        && !model.isPure(call(at));
  }

  private Call call(int invocation) {
    Op op = problem.history().get(invocation);
    return new Call(op.process(), op.f(), op.value(), false, null);
  }

  private boolean mayExplainWitness(int failed, int completion) {
    // The witness need not contain the write of the value that a compare-and-set expects.
    if (model.role(call(failed)) instanceof Role.CompareAndSet cas) {
      return IntStream.of(witness)
          .mapToObj(one -> model.role(problem.call(one)))
          .anyMatch(role ->
              role.equals(new Role.Read(cas.to()))
                  || role instanceof Role.CompareAndSet next
                      && Objects.equals(next.from(), cas.to()));
    }
    var begun = IntStream.of(witness).filter(one -> problem.invocation(one) < completion);
    return BreakingPoint.search(withSuccess(begun, failed), model) instanceof Ordered;
  }

  private boolean explainsProblem(int failed) {
    var all = IntStream.range(0, problem.size());
    return oracle.decideByAnyAlgorithm(() -> withSuccess(all, failed)) instanceof Ordered;
  }

  /** Returns the problem of some operations and a failed one that succeeds instead. */
  private Problem withSuccess(IntStream operations, int failed) {
    History history = problem.history();
    int end = history.partner(failed);
    Op success = history.get(failed).ok(history.value(failed)).withTime(history.time(end));
    var changed = History.builder();
    IntStream.concat(operations.map(problem::invocation), IntStream.of(failed))
        .flatMap(at -> IntStream.of(at, history.partner(at)))
        .filter(at -> at >= 0)
        .sorted()
        .forEach(at -> changed.add(at == end ? success : history.get(at)));
    return Problem.of(changed.build(), model);
  }
}
