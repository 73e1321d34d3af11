package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.audit.Values;
import dev.ordeal.checkers.internal.custom.ModifiedState;
import dev.ordeal.checkers.internal.custom.StateSnapshot;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds mistakes in a custom model that make its verdict meaningless. The precedence graph cannot
 * notice them, because it uses the same model. The first calls of each function are applied in the
 * order of the history, and those that are illegal there are skipped.
 */
final class ModelMistakes<S> {
  /** Bounds the cost, because each call takes a snapshot of its state. */
  private static final int CALLS_PER_FUNCTION = 100;

  private final Model<S> model;
  private final boolean isRefuted;
  private final Set<String> indeterminate = new HashSet<>();

  /** The one instance of each number and string that the model is given. */
  private final Map<Object, Object> given = new HashMap<>();

  private S state;

  private ModelMistakes(Model<S> model, boolean isRefuted) {
    this.model = model;
    this.isRefuted = isRefuted;
    this.state = model.initial();
  }

  /**
   * Returns an unknown verdict that names a mistake, if one is found.
   *
   * @param isRefuted whether the search found a violation, which a too strict model can cause
   */
  static <S> Optional<Verdict> in(Model<S> model, Problem problem, boolean isRefuted) {
    return new ModelMistakes<>(model, isRefuted).find(problem);
  }

  private Optional<Verdict> find(Problem problem) {
    for (int i = 0; isRefuted && i < problem.size(); i++) {
      Call call = problem.call(i);
      if (!call.seen()) {
        indeterminate.add(call.f());
      }
    }
    var counts = new HashMap<String, Integer>();
    for (int i = 0; i < problem.size(); i++) {
      String f = problem.history().f(problem.invocation(i));
      int count = counts.merge(f, 1, Integer::sum);
      if (isRefuted && count == 1 && isUndefined(problem.call(i))) {
        return unknown(
            Gap.Cause.UNREADABLE_HISTORY,
            "does not know " + f + ": define it, or return Step.to(state) if it has no effect");
      }
      String mistake = count <= CALLS_PER_FUNCTION ? apply(problem.call(i)) : null;
      if (mistake != null) {
        return unknown(Gap.Cause.CHECKER_DEFECT, mistake);
      }
    }
    return Optional.empty();
  }

  private Optional<Verdict> unknown(Gap.Cause cause, String mistake) {
    return Optional.of(Verdict.unknown(cause, "the model " + model.name() + " " + mistake));
  }

  /** A composed checker accepts a function if another of its parts does. */
  private boolean isUndefined(Call call) {
    return Step.unknown(call).equals(step(model.initial(), call));
  }

  /** Advances the state if the call is legal, and returns the mistake that it shows, if any. */
  private @Nullable String apply(Call recorded) {
    Call call =
        new Call(
            recorded.process(),
            recorded.f(),
            interned(recorded.input()),
            recorded.seen(),
            recorded.output());
    S before = state;
    String snapshot = StateSnapshot.of(before);
    Step<S> step = step(before, call);
    if (!snapshot.equals(StateSnapshot.of(before))) {
      return "modifies its state in " + call.f() + ": return a modified copy instead";
    }
    if (step instanceof To<S> to) {
      state = to.state();
      var unseen = new Call(call.process(), call.f(), call.input(), false, null);
      if (indeterminate.contains(call.f()) && !Objects.equals(before, state)) {
        return ofIndeterminate(call, step(before, unseen), before);
      }
    } else if (isRefuted
        && call.seen()
        && step(before, withIntegers(call, 0)) instanceof To
        && step(before, withIntegers(call, 1)) instanceof Illegal) {
      return "compares the result of " + call.f() + " with an Integer: use Long, as in 0L";
    } else if (isRefuted && call.seen() && comparesIdentities(before, call)) {
      return "compares the result of " + call.f() + " with ==: use equals";
    }
    return null;
  }

  /**
   * Returns the mistake in the step of an indeterminate call, whose completed form changes the
   * state. A model that reads the result may need it to know the change.
   */
  private @Nullable String ofIndeterminate(Call completed, @Nullable Step<S> step, S before) {
    if (step instanceof Illegal) {
      return "rejects an indeterminate "
          + completed.f()
          + " where it accepts a completed one: accept any result unless call.seen()";
    }
    boolean needsResult =
        !Objects.equals(step(before, completed), step(before, withOutput(completed, "other")));
    return !needsResult && step instanceof To<S> to && Objects.equals(to.state(), before)
        ? "ignores an indeterminate "
            + completed.f()
            + ", which may have taken effect: return the same state as for a completed one"
        : null;
  }

  /** Returns whether an illegal call becomes legal if it returns the objects that were given. */
  private boolean comparesIdentities(S before, Call call) {
    return step(before, call) instanceof Illegal
        && step(before, withOutput(call, interned(call.output()))) instanceof To;
  }

  private @Nullable Object interned(@Nullable Object value) {
    return Values.withScalars(value, scalar -> given.computeIfAbsent(scalar, first -> first));
  }

  /** Returns null if the model throws, because the search may never make this step. */
  private @Nullable Step<S> step(S from, Call call) {
    try {
      return model.step(from, call);
    } catch (ModifiedState modified) {
      throw modified;
    } catch (RuntimeException notInThisState) {
      return null;
    }
  }

  /** Returns a call whose result has numbers of type Integer, which are greater by an offset. */
  private static Call withIntegers(Call call, int offset) {
    UnaryOperator<Object> narrowed =
        scalar ->
            scalar instanceof Long number && number == number.intValue()
                ? (Object) (number.intValue() + offset)
                : scalar;
    return withOutput(call, Values.withScalars(call.output(), narrowed));
  }

  private static Call withOutput(Call call, @Nullable Object output) {
    return new Call(call.process(), call.f(), call.input(), true, output);
  }
}
