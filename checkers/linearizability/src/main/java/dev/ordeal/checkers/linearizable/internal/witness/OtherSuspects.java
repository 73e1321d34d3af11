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
  private static final String NO_SOURCE =
      "a value is observed before the compare-and-set that wrote it can have succeeded";

  private final Problem problem;
  private final Model<S> model;
  private final Oracle<S> oracle;
  private final int[] witness;
  private final int breaking;

  /** Some states that the witness reaches. */
  private final List<S> states = new ArrayList<>();

  private OtherSuspects(Problem problem, Model<S> model, Oracle<S> oracle, Anomaly anomaly) {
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
      Anomaly anomaly, Problem problem, Model<S> model, Refuted found, Deadline deadline) {
    var oracle = WitnessBudgets.ofSearches(problem, model, found, deadline);
    try {
      return new OtherSuspects<>(problem, model, oracle, anomaly).addTo(anomaly);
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
    int[] illegal = illegalUpdates();
    others = IntStream.concat(IntStream.of(others), IntStream.of(illegal)).distinct().toArray();
    if (others.length + failures.length == 0) {
      return anomaly;
    }
    boolean hasSource =
        anomaly.name().equals("thin-air-read") && IntStream.of(illegal).anyMatch(this::mayBeSource);
    String because = hasSource ? NO_SOURCE : anomaly.because();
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
        hasSource
            ? new Anomaly(Model.Illegal.NONLINEARIZABLE, because, ops, List.of(), anomaly.breaks())
            : new Anomaly(anomaly.name(), because, ops, anomaly.argument(), anomaly.breaks()),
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
          added.length > 0 && BreakingPoint.isRefuted(problem.only(with(added)), model);
      int[] suspects =
          IntStream.concat(
                  IntStream.of(inside).filter(one -> isSuspect(prefix, one)),
                  isStillWitness ? IntStream.of(added) : IntStream.empty())
              .toArray();
      if (suspects.length > 0
          || more == 0
          || inside.length == 0
          || !(without(prefix, breaking) instanceof Refuted)) {
        return suspects;
      }
      outside = new int[0];
    }
  }

  /**
   * Returns the updates during the witness that would explain it with another result. For example,
   * an item seems to be skipped if the dequeue that removed it returned something else.
   */
  private int[] outside() {
    return IntStream.of(latest(otherUpdates(), this::hasResult))
        .filter(one -> !oracle.isSpent() && explainsWitness(one))
        .toArray();
  }

  private IntStream otherUpdates() {
    int[] end = problem.intervals().end();
    int first = problem.intervals().begin()[witness[0]];
    return IntStream.range(0, problem.size())
        .filter(one -> end[one] > first && !problem.precedes(breaking, one))
        .filter(one -> !isInWitness(one) && !model.isPure(unseen(one)));
  }

  /**
   * Returns the updates during the witness that took effect although the model forbids that, such
   * as a release by another client. The witness then shows only their consequence.
   */
  private int[] illegalUpdates() {
    if (witness.length > SmallProblem.MOST) {
      return new int[0];
    }
    int[] updates =
        IntStream.of(latest(otherUpdates(), one -> mayBeSource(one) || isConditional(one)))
            .limit(Suspects.SHOWN)
            .filter(one -> mayBeSource(one) || breaksEarlier(one))
            .toArray();
    return updates.length == 0 || BreakingPoint.isRefuted(problem.only(with(updates)), model)
        ? updates
        : new int[0];
  }

  /** Returns whether a concurrent compare-and-set wrote what the breaking operation observed. */
  private boolean mayBeSource(int one) {
    return !problem.isOptional(one)
        && !problem.precedes(one, breaking)
        && model.role(problem.call(one)) instanceof Role.CompareAndSet cas
        && FalseFailures.observes(model.role(problem.call(breaking)), cas);
  }

  private boolean breaksEarlier(int one) {
    int end = problem.intervals().end()[one];
    return end < problem.intervals().end()[breaking]
        && until(end + 1) instanceof Refuted
        && until(end) instanceof Ordered;
  }

  private Decision until(int events) {
    return oracle.decideByAnyAlgorithm(
        () -> problem.until(events).withoutIndeterminateReads(model));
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
        || states.stream().anyMatch(state -> !isLegal(state, call) && isLegal(state, unseen(one)));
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
