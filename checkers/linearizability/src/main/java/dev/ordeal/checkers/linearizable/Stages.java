package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Structure;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.linearizable.internal.Algorithms;
import dev.ordeal.checkers.linearizable.internal.algorithm.Algorithm;
import dev.ordeal.checkers.linearizable.internal.algorithm.ByIntervals;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.problem.Keys;
import dev.ordeal.checkers.linearizable.internal.problem.Parallel;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.search.GeneralSearch;
import dev.ordeal.checkers.linearizable.internal.search.MinConflicts;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies the algorithms of a linearizability check to its keys, the cheapest first.
 *
 * @param budgetSteps the budget of each search; with 0, only the specialised algorithms run
 * @param chosen the algorithms to try before the general search; null for those of the model
 */
record Stages(
    Model<?> model, long budgetSteps, @Nullable List<Algorithm> chosen, Deadline deadline) {
  /** The budget of each key in the first pass. */
  private static final long FIRST_BUDGET_STEPS = 50_000;

  /** The budget per operation of a search that ignores ties. They may be what bounds the search. */
  private static final long UNTIED_STEPS = 2_000;

  /** Returns the result of each key, or a single one if there are no keys. */
  List<ObjectDecision> decide(Problem whole) {
    Optional<Keys> keys = Keys.of(whole, model);
    // A model that knows its callers may rely on the order of their calls.
    Optional<List<ObjectDecision>> tied =
        whole.isTied() && model.isAnonymous() ? withTies(whole, keys) : Optional.empty();
    return tied.isPresent() ? tied.get() : apart(whole, keys);
  }

  /**
   * Decides a history in which a process begins an operation at the instant at which its previous
   * one ends. A linearization under the line order of the history is a true one. A violation is
   * certain if it remains when such operations count as concurrent. Both can be checked per key.
   * Between the two, a local search looks for a linearization of all keys together.
   */
  private Optional<List<ObjectDecision>> withTies(Problem whole, Optional<Keys> keys) {
    long most = Math.min(budgetSteps, UNTIED_STEPS * whole.size());
    var search = new MinConflicts(budgetSteps, deadline);
    List<ObjectDecision> untied = List.of();
    for (long steps = Math.min(most, FIRST_BUDGET_STEPS); ; steps = most) {
      var limited = new Stages(model, steps, chosen, deadline);
      var byLines = limited.byLines(whole, keys);
      if (isOrdered(byLines)) {
        return Optional.of(byLines);
      }
      boolean isFirst = untied.isEmpty();
      if (!isFirst && isOrdered(untied)) {
        return Optional.empty();
      }
      boolean isQuick = isFirst && model.structure() instanceof Structure.Register;
      untied = new Stages(model, isQuick ? 0 : steps, chosen, deadline).apart(whole.untied(), keys);
      if (isQuick && !isOrdered(untied) && !isRefuted(untied)) {
        // A register's conflicts are local, so the local search rarely needs a start from the
        // general one. It may stall only for as many steps as that would have taken.
        var brief = new MinConflicts(most, deadline, steps * untied.size());
        var found = ObjectDecision.withTies(untied, whole, model, keys, brief);
        if (found.isPresent()) {
          return found;
        }
        untied = limited.apart(whole.untied(), keys);
      }
      if (isRefuted(untied)) {
        // A witness is minimal under the true order.
        return Optional.of(ObjectDecision.in(untied, whole, keys));
      }
      // A second local search differs from the first only if it has a linearization to start from.
      Optional<List<ObjectDecision>> found =
          isFirst || isOrdered(untied)
              ? ObjectDecision.withTies(untied, whole, model, keys, search)
              : Optional.empty();
      if (found.isPresent() || steps == most) {
        return found;
      }
    }
  }

  /** Checks the keys under the line order, but skips the rest once one is refuted. */
  private List<ObjectDecision> byLines(Problem whole, Optional<Keys> keys) {
    Problem lines = whole.byLines();
    return keys.isPresent() ? decide(keys.get().in(lines), true) : apart(lines, keys);
  }

  private List<ObjectDecision> apart(Problem whole, Optional<Keys> keys) {
    return keys.isPresent()
        ? decide(keys.get().in(whole), false)
        : List.of(decide(null, () -> whole, budgetSteps));
  }

  /**
   * Checks all keys together. Linearizability is local (can be checked per key) only if precedence
   * is an interval order. It is not when a process invokes an operation at the instant at which its
   * previous one completes, and then the orders of two keys may contradict each other. In that
   * case, either every key is also linearizable under the line order of the history, or the history
   * is searched as a whole.
   */
  List<ObjectDecision> together(Problem whole) {
    List<ObjectDecision> byLines = byLines(whole, Keys.of(whole, model));
    return isOrdered(byLines) ? byLines : List.of(search(null, () -> whole, budgetSteps));
  }

  static boolean isOrdered(List<ObjectDecision> parts) {
    return parts.stream().allMatch(part -> part.decision() instanceof Ordered);
  }

  private static boolean isRefuted(List<ObjectDecision> parts) {
    return parts.stream().anyMatch(part -> part.decision() instanceof Refuted);
  }

  /**
   * Checks each key separately, first with a small budget. If that finds a violation, the expensive
   * keys are not searched further.
   *
   * @param stopsEarly whether the first refutation may stand for the results of the remaining keys
   */
  private List<ObjectDecision> decide(Keys keys, boolean stopsEarly) {
    long first = Math.min(budgetSteps, FIRST_BUDGET_STEPS);
    var refuted = new AtomicReference<ObjectDecision>();
    List<ObjectDecision> parts =
        each(
            keys,
            i -> {
              ObjectDecision part = refuted.get();
              part = part != null ? part : decide(keys.names().get(i), () -> keys.part(i), first);
              if (stopsEarly && part.decision() instanceof Refuted) {
                refuted.set(part);
              }
              return part;
            });
    if (isRefuted(parts) || first == budgetSteps) {
      return parts;
    }
    long memory = Budget.memory(deadline);
    int undecided =
        (int) parts.stream().filter(part -> part.decision() instanceof Undecided).count();
    // Without a deadline, the verdict must not depend on the number of processors.
    int sharing =
        deadline == Deadline.NONE ? 1 : Math.max(1, Parallel.threads(undecided, keys.operations()));
    List<ObjectDecision> searched =
        each(
            keys,
            i ->
                parts.get(i).decision() instanceof Undecided
                    ? search(
                        parts.get(i).key(), parts.get(i).problem(), budgetSteps, memory / sharing)
                    : parts.get(i));
    if (sharing == 1 || isRefuted(searched)) {
      return searched;
    }
    return searched.stream()
        .map(part -> isOutOfMemory(part) ? search(part.key(), part.problem(), budgetSteps) : part)
        .toList();
  }

  /** Returns whether a search gave up although it had time and steps left. */
  boolean isOutOfMemory(ObjectDecision part) {
    return part.decision() instanceof Undecided
        && part.algorithm().equals(GeneralSearch.NAME)
        && part.decision().steps() <= budgetSteps
        && !deadline.isOver();
  }

  private static List<ObjectDecision> each(Keys keys, IntFunction<ObjectDecision> decided) {
    return Parallel.range(keys.names().size(), keys.operations()).mapToObj(decided).toList();
  }

  private ObjectDecision decide(@Nullable Object key, Supplier<Problem> source, long steps) {
    List<Algorithm> special =
        chosen != null ? chosen : Algorithms.of(model.structure(), deadline, steps);
    Problem problem = source.get();
    for (Algorithm algorithm : special) {
      Decision decision = ByIntervals.decide(algorithm, problem, model);
      if (!(decision instanceof Undecided)) {
        return ObjectDecision.of(key, source, problem, algorithm.name(), decision);
      }
    }
    Decision decision =
        steps == 0
            ? new Undecided("nothing was searched", 0)
            : new GeneralSearch(steps, deadline).decide(problem, model);
    return ObjectDecision.of(key, source, problem, GeneralSearch.NAME, decision);
  }

  ObjectDecision search(@Nullable Object key, Supplier<Problem> source, long steps) {
    return search(key, source, steps, Budget.memory(deadline));
  }

  private ObjectDecision search(
      @Nullable Object key, Supplier<Problem> source, long steps, long bytes) {
    Problem problem = source.get();
    Decision decision = new GeneralSearch(steps, deadline, bytes).decide(problem, model);
    return ObjectDecision.of(key, source, problem, GeneralSearch.NAME, decision);
  }
}
