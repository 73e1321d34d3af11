package dev.ordeal.checkers.linearizable.internal.witness;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.internal.judge.Suspects;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.problem.SmallProblem;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the results that may be wrong instead of the one at which a history stops being
 * linearizable. A wrong result may be legal when it is returned, and only contradict a later one.
 *
 * <p>An operation is a suspect if the history is linearizable once that operation is indeterminate,
 * or has failed if success is its only result. {@link FalseFailures} finds the reverse case. If no
 * operation achieves that, there are further violations, and ever shorter prefixes take the place
 * of the history. If a limit is reached, the witness takes its place.
 */
public final class OtherSuspects<S> {
  private final Problem problem;
  private final Model<S> model;
  private final Oracle<S> oracle;
  private final int[] witness;
  private final int breaking;

  /** Whether the model declares no roles, so that any earlier result may be the wrong one. */
  private final boolean isOpaque;

  /** Some states that the witness reaches. */
  private final List<S> states = new ArrayList<>();

  private OtherSuspects(
      Problem problem, Model<S> model, Oracle<S> oracle, Anomaly anomaly, boolean isOpaque) {
    this.isOpaque = isOpaque;
    this.problem = problem;
    this.model = model;
    this.oracle = oracle;
    var indexes = anomaly.witness().stream().mapToInt(Op::index);
    witness = indexes.map(problem::operationAt).filter(one -> one >= 0).sorted().toArray();
    breaking = problem.operationAt(problem.history().partner(anomaly.breaks().index()));
    states.add(model.initial());
    for (int i = 0; i < Math.min(witness.length, SmallProblem.MOST); i++) {
      if (model.step(states.get(states.size() - 1), problem.call(witness[i])) instanceof To<S> to) {
        states.add(to.state());
      }
    }
  }

  /** Returns the anomaly with its other suspects; see {@link Suspects}. */
  public static <S> Anomaly addTo(
      Anomaly anomaly,
      Problem problem,
      Model<S> model,
      Refuted found,
      boolean isOpaque,
      Deadline deadline) {
    var oracle = WitnessBudgets.ofSearches(problem, model, found, deadline);
    try {
      return new OtherSuspects<>(problem, model, oracle, anomaly, isOpaque).addTo(anomaly);
    } catch (RuntimeException unsupported) {
      // A custom model may throw for a call or a state that the verdict does not depend on.
      return anomaly;
    }
  }

  private Anomaly addTo(Anomaly anomaly) {
    if (breaking < 0 || problem.isOptional(breaking)) {
      return anomaly;
    }
    int[] others = find();
    int[] failures =
        new FalseFailures<>(problem, model, oracle, witness).before(anomaly.breaks().index());
    if (others.length + failures.length == 0) {
      return anomaly;
    }
    String because = anomaly.because();
    long missing = IntStream.of(others).filter(one -> !isInWitness(one)).count();
    if (missing > Suspects.SHOWN) {
      others = IntStream.of(others).filter(this::isInWitness).toArray();
      because += "; any of " + missing + " results that are not shown may be wrong instead";
    }
    History history = problem.history();
    IntStream sources =
        IntStream.of(others)
            .filter(one -> !isInWitness(one))
            .flatMap(this::withSource)
            .flatMap(one -> IntStream.of(problem.invocation(one), problem.completion(one)));
    IntStream added =
        IntStream.concat(
            sources, IntStream.of(failures).flatMap(at -> IntStream.of(history.partner(at), at)));
    List<Op> ops =
        IntStream.concat(anomaly.witness().stream().mapToInt(Op::index), added)
            .filter(at -> at >= 0)
            .sorted()
            .distinct()
            .mapToObj(history::get)
            .toList();
    return Suspects.add(
        new Anomaly(anomaly.name(), because, ops, anomaly.argument(), anomaly.breaks()),
        IntStream.concat(IntStream.of(others).map(problem::completion), IntStream.of(failures))
            .mapToObj(history::get)
            .toList());
  }

  private int[] find() {
    int[] inside = latest(IntStream.of(witness), one -> hasResult(one) || isConditional(one));
    int[] outside = outside();
    if (inside.length + outside.length == 0) {
      return inside;
    }
    int shortest = problem.intervals().end()[breaking] + 1;
    for (int more = problem.events().length - shortest; ; more /= 4) {
      Problem prefix = problem.until(shortest + more);
      int[] added =
          IntStream.of(outside).filter(o -> without(prefix, o) instanceof Ordered).toArray();
      boolean isStillWitness =
          added.length > 0
              && (isOpaque || BreakingPoint.isRefuted(problem.only(with(added)), model));
      int[] suspects =
          IntStream.concat(
                  IntStream.of(inside).filter(one -> isSuspect(prefix, one)),
                  isStillWitness ? IntStream.of(added) : IntStream.empty())
              .toArray();
      if (suspects.length > 0
          || more == 0
          || (inside.length == 0 && !isOpaque)
          || !(without(prefix, breaking) instanceof Refuted)) {
        return suspects;
      }
      outside = isOpaque ? outside : new int[0];
    }
  }

  /**
   * Returns the updates during the witness that would explain it with another result. For example,
   * an item seems to be skipped if the dequeue that removed it returned something else.
   */
  private int[] outside() {
    if (isOpaque) {
      return latest(
          IntStream.range(0, problem.size()).filter(one -> !isInWitness(one)), this::hasResult);
    }
    int[] end = problem.intervals().end();
    int first = problem.intervals().begin()[witness[0]];
    IntStream updates =
        IntStream.range(0, problem.size())
            .filter(one -> end[one] > first && !problem.precedes(breaking, one))
            .filter(one -> !isInWitness(one) && !model.isPure(unseen(one)));
    return IntStream.of(latest(updates, this::hasResult))
        .filter(one -> !oracle.isSpent() && explainsWitness(one))
        .toArray();
  }

  /** Returns the last other operations that pass a test, latest first. */
  private int[] latest(IntStream ascending, IntPredicate test) {
    int[] all = ascending.filter(one -> !problem.precedes(breaking, one)).toArray();
    return IntStream.range(0, Math.min(all.length, WitnessBudgets.LONGEST))
        .map(i -> all[all.length - 1 - i])
        .filter(one -> one != breaking && test.test(one))
        .limit(SmallProblem.MOST)
        .toArray();
  }

  /** Returns whether an operation reports something about the state, unlike a write. */
  private boolean hasResult(int one) {
    Call call = problem.call(one);
    if (!call.seen() || model.isBlind(call) || model.role(call) instanceof Role.Grant) {
      return false;
    }
    return model.isPure(call)
        || model.role(call) instanceof Role.CompareAndSet
        || states.stream().anyMatch(state -> !isLegal(state, call) && isLegal(state, unseen(one)))
        || (isOpaque && states.stream().anyMatch(state -> examinesResult(state, one)));
  }

  /** Returns whether the model rejects a result that no operation returns, or cannot read it. */
  private boolean examinesResult(S state, int one) {
    Call call = problem.call(one);
    try {
      return isLegal(state, unseen(one))
          && !isLegal(state, new Call(call.process(), call.f(), call.input(), true, "\0"));
    } catch (RuntimeException unreadable) {
      return true;
    }
  }

  /** Returns whether an operation reports on the state only by succeeding, like an acquire. */
  private boolean isConditional(int one) {
    Call call = problem.call(one);
    Role role = model.role(call);
    return call.seen()
        && !hasResult(one)
        && (role instanceof Role.Acquire
            || role instanceof Role.Release
            || role.equals(Role.OTHER) && states.stream().anyMatch(state -> !isLegal(state, call)));
  }

  /** Returns a part of the problem without the result of an operation, which has a place in it. */
  private Problem withoutResult(Problem part, int place, int one) {
    return isConditional(one)
        ? part.only(IntStream.range(0, part.size()).filter(other -> other != place).toArray())
        : part.withIndeterminate(place);
  }

  private boolean isLegal(S state, Call call) {
    return model.step(state, call) instanceof To;
  }

  private Call unseen(int one) {
    Call call = problem.call(one);
    return new Call(call.process(), call.f(), call.input(), false, null);
  }

  private boolean isSuspect(Problem prefix, int one) {
    if (one >= prefix.size() || prefix.isOptional(one)) {
      return false;
    }
    Decision decision = without(prefix, one);
    return decision instanceof Ordered || decision instanceof Undecided && explainsWitness(one);
  }

  private Decision without(Problem prefix, int one) {
    return oracle.decideByAnyAlgorithm(
        () -> withoutResult(prefix, one, one).withoutIndeterminateReads(model));
  }

  private boolean explainsWitness(int one) {
    if (witness.length > SmallProblem.MOST) {
      return false;
    }
    int[] all =
        IntStream.concat(IntStream.of(witness), IntStream.of(one)).sorted().distinct().toArray();
    Problem few = withoutResult(problem.only(all), Arrays.binarySearch(all, one), one);
    return BreakingPoint.search(few, model) instanceof Ordered;
  }

  private int[] with(int[] suspects) {
    IntStream added = IntStream.of(suspects).flatMap(this::withSource);
    return IntStream.concat(IntStream.of(witness), added).sorted().distinct().toArray();
  }

  /** Returns an operation, and the last one that may have added the item that it took. */
  private IntStream withSource(int one) {
    if (model.role(problem.call(one)) instanceof Role.Take take) {
      var source = new Role.Put(take.value());
      for (int put = problem.size() - 1; put >= 0; put--) {
        if (!problem.precedes(one, put) && model.role(problem.call(put)).equals(source)) {
          return IntStream.of(put, one);
        }
      }
    }
    return IntStream.of(one);
  }

  private boolean isInWitness(int one) {
    return Arrays.binarySearch(witness, one) >= 0;
  }
}
