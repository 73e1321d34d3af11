package dev.ordeal.checkers.linearizable.internal.witness;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a non-linearizable history to a few operations around the one that causes the violation.
 *
 * <p>Bisection first finds the shortest non-linearizable prefix. It ends with the completion of an
 * operation, the <em>culprit</em>, and everything before that has a linearization. Delta debugging
 * (Zeller and Hildebrandt, 2002) then drops halves, quarters and so on of that linearization,
 * together with the steps that become illegal without them. The remainder always replays, so
 * dropping operations never introduces a violation. If the culprit was legal somewhere in the
 * linearization, it remains so: a read of 1 is never shown without a write of 1. Timing is thus the
 * only cause, as in the whole history.
 */
final class Narrowing<S> {
  /** The number of operations that is small enough for exact minimisation. */
  static final int ENOUGH = 20;

  private final Problem problem;
  private final Model<S> model;
  private final Oracle<S> oracle;
  private final Call[] calls;
  private final int[] needed;
  private final int enough;
  private final Predicate<int[]> isWitness;
  private int culprit;
  private boolean isCulpritLegal;

  /** The rule that the culprit must still violate after the others, if that matters. */
  private @Nullable Illegal<S> wanted;

  private Narrowing(
      Problem problem,
      Model<S> model,
      Oracle<S> oracle,
      int[] needed,
      int enough,
      Predicate<int[]> isWitness) {
    this.problem = problem;
    this.model = model;
    this.oracle = oracle;
    this.needed = needed;
    this.enough = enough;
    this.isWitness = isWitness;
    this.calls = problem.calls();
  }

  /**
   * Returns a few operations of a non-linearizable problem that are not linearizable on their own,
   * in ascending order. The result is larger if the budget runs out.
   *
   * @param needed operations that must not be dropped
   */
  static <S> int[] of(Problem problem, Model<S> model, Oracle<S> oracle, int[] needed) {
    Predicate<int[]> isWitness = few -> oracle.isImpossible(problem, few);
    return new Narrowing<>(problem, model, oracle, needed, ENOUGH, isWitness).narrow();
  }

  /** Returns as few operations as it can find in which only the culprit is illegal. */
  static <S> int[] fewest(Problem problem, Model<S> model, Oracle<S> oracle) {
    Predicate<int[]> isWitness = few -> oracle.isImpossible(problem, few);
    return new Narrowing<>(problem, model, oracle, new int[0], 0, isWitness).narrow();
  }

  /** Returns as few operations as it can find that the omitted ones do not make linearizable. */
  static <S> int[] proving(Problem problem, Model<S> model, Oracle<S> oracle) {
    return new Narrowing<>(problem, model, oracle, new int[0], 0, proves(problem, model, oracle))
        .narrow();
  }

  private static <S> Predicate<int[]> proves(Problem problem, Model<S> model, Oracle<S> oracle) {
    return few ->
        oracle.isImpossible(problem, few)
            && !OmittedOperations.explain(problem, model, few, oracle.deadline(), oracle::replayed);
  }

  /**
   * The completion at which a history stops being linearizable.
   *
   * @param before the history up to that completion
   * @param order a linearization of {@code before} without the culprit
   * @param rule what the culprit violates after that order
   */
  record Break<S>(int culprit, Problem before, int[] order, Illegal<S> rule) {}

  /**
   * Returns where a non-linearizable problem breaks, or empty if the budget runs out.
   *
   * @param hint a number of events that is probably the greatest to be linearizable
   */
  static <S> Optional<Break<S>> firstBreak(
      Problem problem, Model<S> model, Oracle<S> oracle, int hint) {
    var narrowing = new Narrowing<>(problem, model, oracle, new int[0], 0, any -> true);
    return narrowing
        .breakAfter(hint)
        .or(() -> narrowing.breakAfter(narrowing.shortestImpossiblePrefix() - 1));
  }

  private Optional<Break<S>> breakAfter(int count) {
    int[] events = problem.events();
    if (count < 0 || count >= events.length || (events[count] & 1) == 0) {
      return Optional.empty();
    }
    int last = events[count] >> 1;
    Problem before = problem.until(count);
    // Operations in flight come last in the choice, because their results are not known yet. If the
    // others need the culprit's effect, it is illegal where that effect belongs.
    int[] order =
        order(before, one -> !before.isOptional(one))
            .or(() -> order(before, one -> one != last))
            .or(() -> order(before, one -> true))
            .map(all -> IntStream.of(all).takeWhile(one -> one != last).toArray())
            .orElse(null);
    if (order == null || !(oracle.decide(problem.until(count + 1)) instanceof Refuted)) {
      return Optional.empty();
    }
    return model.step(stateAfter(order, before::call), calls[last]) instanceof Illegal<S> rule
        ? Optional.of(new Break<>(last, before, order, rule))
        : Optional.empty();
  }

  /**
   * Returns as few operations as it can find that prove a violation, and that lead to the same rule
   * as the whole history does.
   */
  static <S> Optional<int[]> withSameRule(
      Problem problem, Model<S> model, Oracle<S> oracle, Break<S> real) {
    var narrowing =
        new Narrowing<>(problem, model, oracle, new int[0], 0, proves(problem, model, oracle));
    narrowing.culprit = real.culprit();
    narrowing.wanted = real.rule();
    int[] order = narrowing.replayable(real.order(), 0, 0);
    return Optional.of(order)
        .filter(narrowing::leadsToWanted)
        .filter(all -> narrowing.isWitness.test(narrowing.withCulprit(all)))
        .map(narrowing::shorter)
        .map(narrowing::withCulprit);
  }

  private Optional<int[]> order(Problem part, IntPredicate isKept) {
    int[] kept = IntStream.range(0, part.size()).filter(isKept).toArray();
    return oracle.decide(part.only(kept)) instanceof Ordered ordered
        ? Optional.of(IntStream.of(ordered.order()).map(place -> kept[place]).toArray())
        : Optional.empty();
  }

  private boolean leadsToWanted(int[] order) {
    if (wanted == null) {
      return true;
    }
    oracle.replayed(order.length);
    return wanted.equals(model.step(stateAfter(order, one -> calls[one]), calls[culprit]));
  }

  /** Replays an order of operations, each of which must be legal. */
  private S stateAfter(int[] order, IntFunction<Call> call) {
    S state = model.initial();
    for (int one : order) {
      state = ((To<S>) model.step(state, call.apply(one))).state();
    }
    return state;
  }

  private int[] narrow() {
    int count = shortestImpossiblePrefix();
    int[] all = IntStream.range(0, problem.size()).toArray();
    if (count == 0) {
      return fewer(all);
    }
    Problem impossible = problem.until(count);
    int[] begun = IntStream.range(0, impossible.size()).toArray();
    if (!(oracle.decide(problem.until(count - 1)) instanceof Ordered ordered)) {
      return fewer(begun);
    }
    culprit = problem.events()[count - 1] >> 1;
    int[] order =
        replayable(IntStream.of(ordered.order()).filter(o -> o != culprit).toArray(), 0, 0);
    if (!isWitness.test(withCulprit(order))) {
      return fewer(begun);
    }
    isCulpritLegal = isLegalSomewhere(order);
    return withCulprit(shorter(order));
  }

  /**
   * Returns the number of events in the shortest non-linearizable prefix, or 0 if it is unknown.
   */
  private int shortestImpossiblePrefix() {
    int[] events = problem.events();
    int lastBegin = events.length;
    while (lastBegin > 0 && (events[lastBegin - 1] & 1) == 1) {
      lastBegin--;
    }
    // A failed search reports the operations that had begun, so the culprit is usually among the
    // last to end.
    boolean isNearEnd = hasOrder(lastBegin);
    int possible = isNearEnd ? lastBegin : 0;
    int impossible = isNearEnd ? events.length : lastBegin;
    while (impossible - possible > 1 && !oracle.isSpent()) {
      int middle = (possible + impossible) >>> 1;
      if (hasOrder(middle)) {
        possible = middle;
      } else {
        impossible = middle;
      }
    }
    boolean isKnown = oracle.decide(problem.until(impossible)) instanceof Refuted;
    return isKnown && impossible - possible == 1 ? impossible : 0;
  }

  private boolean hasOrder(int count) {
    return oracle.decide(problem.until(count)) instanceof Ordered;
  }

  /**
   * Returns an order without the positions in {@code [from, to)} and without the steps that then
   * become illegal.
   */
  private int[] replayable(int[] order, int from, int to) {
    oracle.replayed(order.length);
    int[] kept = new int[order.length];
    int size = 0;
    S state = model.initial();
    for (int i = 0; i < order.length; i++) {
      if ((i < from || i >= to) && model.step(state, calls[order[i]]) instanceof To<S> next) {
        state = next.state();
        kept[size++] = order[i];
      }
    }
    return Arrays.copyOf(kept, size);
  }

  private boolean isLegalSomewhere(int[] order) {
    oracle.replayed(2L * order.length);
    S state = model.initial();
    for (int operation : order) {
      if (model.step(state, calls[culprit]) instanceof To) {
        return true;
      }
      if (model.step(state, calls[operation]) instanceof To<S> next) {
        state = next.state();
      }
    }
    return model.step(state, calls[culprit]) instanceof To;
  }

  private int[] shorter(int[] order) {
    int[] kept = order;
    for (int chunk = Integer.highestOneBit(Math.max(1, kept.length)); chunk > 0; chunk /= 2) {
      for (int from = 0; from < kept.length && kept.length > enough && !oracle.isSpent(); ) {
        int[] rest = replayable(kept, from, Math.min(kept.length, from + chunk));
        if (rest.length < kept.length
            && isExplained(kept, rest)
            && isWitness.test(withCulprit(rest))) {
          kept = rest;
        } else {
          from += chunk;
        }
      }
    }
    return kept;
  }

  private boolean isExplained(int[] kept, int[] rest) {
    for (int one : needed) {
      if (contains(kept, one) && !contains(rest, one)) {
        return false;
      }
    }
    return (!isCulpritLegal || isLegalSomewhere(rest)) && leadsToWanted(rest);
  }

  private static boolean contains(int[] operations, int one) {
    return IntStream.of(operations).anyMatch(operation -> operation == one);
  }

  private int[] withCulprit(int[] order) {
    return IntStream.concat(IntStream.of(order), IntStream.of(culprit)).sorted().toArray();
  }

  /**
   * Shrinks the set by omitting chunks, earliest first, without preserving the legality of later
   * operations.
   */
  private int[] fewer(int[] operations) {
    int[] kept = operations;
    for (int chunk = Integer.highestOneBit(Math.max(1, kept.length)); chunk > 0; chunk /= 2) {
      for (int from = 0; from < kept.length && kept.length > enough && !oracle.isSpent(); ) {
        int to = Math.min(kept.length, from + chunk);
        int[] rest =
            IntStream.concat(Arrays.stream(kept, 0, from), Arrays.stream(kept, to, kept.length))
                .toArray();
        if (isWitness.test(rest)) {
          kept = rest;
        } else {
          from += chunk;
        }
      }
    }
    return kept;
  }
}
