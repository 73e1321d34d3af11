package dev.ordeal.checkers.linearizable.internal.witness;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.explanation.Argument;
import dev.ordeal.checkers.linearizable.internal.problem.Phrases;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Makes the reason of a custom model's anomaly one that holds in the whole history.
 *
 * <p>A model words its reason from its state. A minimal witness omits operations, so its states may
 * never have occurred: a wrong count alone is illegal "because the stock is 0". The witness is then
 * replaced by operations that lead to the same reason as the whole history does.
 */
public final class GroundedWitness<S> {
  /** The most operations that are shown to derive a state from the initial one. */
  private static final int MOST_SHOWN = 10;

  /** The number of operations that are shown before the illegal one otherwise. */
  private static final int LAST_SHOWN = 5;

  private final Problem problem;
  private final Model<S> model;
  private final Narrowing.Break<S> real;

  private GroundedWitness(Problem problem, Model<S> model, Narrowing.Break<S> real) {
    this.problem = problem;
    this.model = model;
    this.real = real;
  }

  /**
   * Returns a replacement for an anomaly, or empty if its reason holds or a limit is reached.
   *
   * @param prefix precedes the reason, and names the key
   */
  public static <S> Optional<Anomaly> replacing(
      Anomaly anomaly,
      String prefix,
      Problem problem,
      Model<S> model,
      Refuted found,
      Deadline deadline) {
    var oracle = WitnessBudgets.ofSearches(problem, model, found, deadline);
    return Narrowing.firstBreak(problem, model, oracle, found.prefix().events())
        .map(real -> new GroundedWitness<>(problem, model, real))
        .filter(grounded -> !grounded.holds(anomaly, prefix))
        .map(grounded -> grounded.anomaly(anomaly, prefix, oracle));
  }

  /** Returns whether the blamed operation meets the stated reason where it can take effect. */
  private boolean holds(Anomaly anomaly, String prefix) {
    if (anomaly.breaks().index() != problem.completion(real.culprit())) {
      return false;
    }
    var reasons = new HashSet<String>();
    S state = model.initial();
    for (int one : real.order()) {
      rule(state).ifPresent(rule -> reasons.add(rule.because()));
      if (problem.precedes(one, real.culprit())) {
        reasons.clear();
      }
      state = ((To<S>) model.step(state, real.before().call(one))).state();
    }
    reasons.add(real.rule().because());
    return reasons.stream().anyMatch(reason -> anomaly.because().startsWith(prefix + reason + ";"));
  }

  private Optional<Illegal<S>> rule(S state) {
    return model.step(state, problem.call(real.culprit())) instanceof Illegal<S> rule
        ? Optional.of(rule)
        : Optional.empty();
  }

  /** If the derivation of the state is too long to show, the minimal witness remains the proof. */
  private Anomaly anomaly(Anomaly minimal, String prefix, Oracle<S> oracle) {
    int completion = problem.completion(real.culprit());
    var whole =
        Narrowing.withSameRule(problem, model, oracle, real)
            .filter(few -> few.length <= MOST_SHOWN);
    int[] shown = whole.orElseGet(this::last);
    History history = problem.history();
    return new Anomaly(
        real.rule().name(),
        prefix + new Phrases(problem).unexplained(real.rule(), completion),
        IntStream.concat(
                IntStream.of(shown)
                    .flatMap(one -> IntStream.of(problem.invocation(one), problem.completion(one))),
                minimal.witness().stream().filter(any -> whole.isEmpty()).mapToInt(Op::index))
            .filter(at -> at >= 0)
            .distinct()
            .sorted()
            .mapToObj(history::get)
            .toList(),
        whole.isPresent() ? Argument.of(problem, model, shown) : summary(shown.length - 1),
        history.get(completion));
  }

  private int[] last() {
    int[] order = real.order();
    return IntStream.concat(
            Arrays.stream(order, Math.max(0, order.length - LAST_SHOWN), order.length),
            IntStream.of(real.culprit()))
        .sorted()
        .toArray();
  }

  private List<String> summary(int shown) {
    String culprit = new Phrases(problem).operation(real.culprit());
    return List.of(
        "The operations before or during %s have a legal order. The witness has its last %d of %d."
            .formatted(culprit, shown, real.order().length),
        "It cannot come after them, because " + real.rule().because() + ".",
        "No other order has a place for it either: a contradiction.");
  }
}
