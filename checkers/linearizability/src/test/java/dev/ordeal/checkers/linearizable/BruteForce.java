package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A test oracle that decides linearizability by trying every order of every admissible subset of
 * the operations. It is slow but simple enough to trust. The operations in {@code relaxed} are
 * unconstrained: they may take effect at any time, or never.
 */
public final class BruteForce<S> {
  private final List<Operation> operations;
  private final Set<Operation> relaxed;
  private final Model<S> model;
  private final Set<String> broken = new HashSet<>();

  private BruteForce(List<Operation> operations, Set<Operation> relaxed, Model<S> model) {
    this.operations = operations;
    this.relaxed = relaxed;
    this.model = model;
  }

  /** Returns whether a history is linearizable with respect to a model. */
  public static <S> boolean isLinearizable(History history, Model<S> model) {
    var operations =
        history
            .operations()
            .filter(operation -> operation.outcome() != Type.FAIL)
            .filter(operation -> model.knows(operation.f()))
            .toList();
    return hasOrder(operations, Set.of(), model);
  }

  /**
   * Returns whether the operations are linearizable if those in {@code relaxed} are unconstrained.
   */
  static <S> boolean hasOrder(List<Operation> operations, Set<Operation> relaxed, Model<S> model) {
    var all = new BruteForce<>(operations, relaxed, model);
    return all.extend(new boolean[operations.size()], model.initial());
  }

  /** Returns the names of the model's rules that block the attempts to order the operations. */
  static <S> Set<String> brokenRules(List<Operation> operations, Model<S> model) {
    var all = new BruteForce<>(operations, Set.of(), model);
    all.extend(new boolean[operations.size()], model.initial());
    return all.broken;
  }

  private boolean extend(boolean[] placed, S state) {
    boolean complete = true;
    for (int i = 0; i < placed.length; i++) {
      Operation one = operations.get(i);
      complete &= placed[i] || one.outcome() == Type.INFO || relaxed.contains(one);
    }
    if (complete) {
      return true;
    }
    for (int i = 0; i < placed.length; i++) {
      if (placed[i] || !mayComeNext(placed, i)) {
        continue;
      }
      var step = model.step(state, call(operations.get(i)));
      if (step instanceof Illegal<S> illegal) {
        broken.add(illegal.name());
      } else if (step instanceof To<S> to) {
        placed[i] = true;
        if (extend(placed, to.state())) {
          return true;
        }
        placed[i] = false;
      }
    }
    return false;
  }

  private boolean mayComeNext(boolean[] placed, int next) {
    for (int i = 0; i < placed.length; i++) {
      if (!placed[i] && i != next && precedes(operations.get(i), operations.get(next))) {
        return false;
      }
    }
    return true;
  }

  private boolean precedes(Operation first, Operation second) {
    if (first.outcome() != Type.OK || relaxed.contains(first) || relaxed.contains(second)) {
      return false;
    }
    Op end = first.completion().orElseThrow();
    return end.time() < second.invoke().time()
        || first.process() == second.process() && end.index() < second.invoke().index();
  }

  private static Call call(Operation operation) {
    boolean seen = operation.outcome() == Type.OK;
    Object output = seen ? operation.completion().orElseThrow().value() : null;
    var invoke = operation.invoke();
    return new Call(invoke.process(), invoke.f(), invoke.value(), seen, output);
  }
}
