package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Structure;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.internal.Algorithms;
import dev.ordeal.checkers.linearizable.internal.algorithm.Algorithm;
import dev.ordeal.checkers.linearizable.internal.algorithm.ByIntervals;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.graph.Confirmation;
import dev.ordeal.checkers.linearizable.internal.graph.LinearizationCheck;
import dev.ordeal.checkers.linearizable.internal.problem.Keys;
import dev.ordeal.checkers.linearizable.internal.problem.Parallel;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.search.ContinuedClients;
import dev.ordeal.checkers.linearizable.internal.search.GeneralSearch;
import dev.ordeal.checkers.linearizable.internal.search.MinConflicts;
import dev.ordeal.checkers.models.Independent;
import dev.ordeal.checkers.vocabulary.ImportTraits;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a history is linearizable with respect to a model (Herlihy and Wing, 1990).
 *
 * <p>The checker chooses an algorithm based on the model's declared structure and the contents of
 * the history, and names it in the verdict. Independent keys are checked separately.
 *
 * <p>A JGraphT precedence graph confirms the result. A valid verdict is backed by a topological
 * order of the graph that replays on the model. An invalid verdict contains an explanation and a
 * minimal witness, whose graph has no such order. The statistic {@code confirmed-by} is {@code
 * precedence-graph}, unless the result is too large for the graph. If the graph contradicts the
 * search, or the budget of the search runs out, the verdict is unknown.
 *
 * @param <S> the type of the model's state
 */
public final class Linearizable<S> implements Checker {
  /**
   * The default number of search steps after which the verdict is unknown. If there is a {@link
   * Deadline}, the deadline applies instead of this default. Regardless of the remaining budget,
   * the search also gives up once its stored configurations occupy 160 MiB, or, with a deadline, a
   * quarter of the maximum heap.
   */
  public static final long STANDARD_BUDGET_STEPS = 100_000_000;

  /** Longer orders are verified, but not included in the statistics. */
  private static final int SHOWN_ORDER = 1_000;

  /** The budget of each key in the first pass. */
  private static final long FIRST_BUDGET_STEPS = 50_000;

  /** The budget per operation of a search that ignores ties. They may be what bounds the search. */
  private static final long UNTIED_STEPS = 2_000;

  private final Model<S> model;
  private final long budgetSteps;

  /** The algorithms to try before the general search; null for those of the model's structure. */
  private final @Nullable List<Algorithm> chosen;

  private final boolean isExplained;
  private final Deadline deadline;

  private Linearizable(
      Model<S> model,
      long budgetSteps,
      @Nullable List<Algorithm> chosen,
      boolean isExplained,
      Deadline deadline) {
    this.model = model;
    this.budgetSteps = budgetSteps;
    this.chosen = chosen;
    this.isExplained = isExplained;
    this.deadline = deadline;
  }

  /** Returns a checker of linearizability with respect to the given model. */
  public static <S> Linearizable<S> of(Model<S> model) {
    return new Linearizable<>(model, STANDARD_BUDGET_STEPS, null, true, Deadline.NONE);
  }

  /**
   * Returns a copy of this checker with the given search budget. The budget counts steps rather
   * than time, so that the verdict is deterministic. The default is {@link #STANDARD_BUDGET_STEPS}.
   *
   * @throws IllegalArgumentException if {@code steps} is not positive
   */
  public Linearizable<S> budget(long steps) {
    if (steps <= 0) {
      throw new IllegalArgumentException("steps must be positive, but was " + steps);
    }
    return new Linearizable<>(model, steps, chosen, isExplained, deadline);
  }

  /**
   * Returns a copy of this checker that uses only the general search, and none of the algorithms
   * that are specialised for one data type.
   */
  public Linearizable<S> bySearchAlone() {
    return using(List.of());
  }

  /** Returns a copy of this checker that tries the given algorithms before the general search. */
  Linearizable<S> using(List<Algorithm> algorithms) {
    return new Linearizable<>(model, budgetSteps, algorithms, isExplained, deadline);
  }

  /**
   * Returns a copy of this checker that reports a violation without explaining it. The verdict
   * lists the offending operations as they were found, with no minimal witness and no written
   * proof. This saves time when you check thousands of histories and inspect only a few. The
   * precedence graph gets only 1,000 steps to confirm these operations. Beyond that, the structure
   * that the model declares is trusted.
   */
  public Linearizable<S> withoutExplanation() {
    return new Linearizable<>(model, budgetSteps, chosen, false, deadline);
  }

  @Override
  public Vocabulary vocabulary() {
    return model.isAnonymous()
        ? model.vocabulary()
        : ImportTraits.withProcesses(model.vocabulary());
  }

  @Override
  public Verdict check(History history) {
    return Checker.reading(vocabulary(), this::judge).check(history);
  }

  @Override
  public Verdict judge(Reading reading) {
    var lacking = model.lackingIn(reading.plain());
    if (lacking.isPresent()) {
      return Verdict.unknown(Gap.Cause.NOTHING_TO_CHECK, lacking.get());
    }

    Model<?> each =
        !reading.vocabulary().isKeyed() || model.vocabulary().isKeyed()
            ? model
            : new Independent<>(model.name(), model);
    each = ContinuedClients.of(each, reading.plain());
    return new Linearizable<>(each, budgetSteps, chosen, isExplained, deadline)
        .until(Deadline.current())
        .judge(reading.plain());
  }

  /** Captures the deadline, because the search may run on other threads. */
  private Linearizable<S> until(Deadline current) {
    boolean isTimed = current != Deadline.NONE && budgetSteps == STANDARD_BUDGET_STEPS;
    long steps = isTimed ? Long.MAX_VALUE : budgetSteps;
    return new Linearizable<>(model, steps, chosen, isExplained, current);
  }

  private Verdict judge(History history) {
    var whole = Problem.of(history, model);
    // A model that knows its callers may rely on the order of their calls.
    Optional<List<ObjectDecision>> tied =
        whole.isTied() && model.isAnonymous() ? withTies(whole) : Optional.empty();
    List<ObjectDecision> parts = tied.isPresent() ? tied.get() : apart(whole);
    Confirmation confirmation = confirm(history, parts);
    if (confirmation.isRejected() && whole.isTied() && parts.size() > 1) {
      parts = together(whole);
      confirmation = confirm(history, parts);
    }
    var stats = new LinkedHashMap<String, @Nullable Object>();
    stats.put("algorithm", algorithms(parts));
    stats.put("model", model.name());
    stats.put("operations", (long) whole.size());
    stats.put("steps", parts.stream().mapToLong(part -> part.decision().steps()).sum());
    if (parts.get(0).key() != null) {
      stats.put("keys", (long) parts.size());
    }
    var refuted = parts.stream().filter(part -> part.decision() instanceof Refuted).toList();
    var undecided = parts.stream().filter(part -> part.decision() instanceof Undecided).toList();
    Optional<Verdict> mistake =
        isCustom(model) ? ModelMistakes.in(model, whole, !refuted.isEmpty()) : Optional.empty();
    if (mistake.isPresent()) {
      return mistake.get();
    }
    if (!refuted.isEmpty()) {
      return invalid(history, refuted, undecided.size(), stats);
    }
    if (confirmation.isRejected()) {
      return confirmation.defect().withStats(stats);
    }
    return undecided.isEmpty()
        ? withUncheckedResults(history, valid(parts, confirmation, stats))
        : unknown(undecided, parts.size(), stats);
  }

  private Verdict withUncheckedResults(History history, Verdict verdict) {
    return model.structure() instanceof Structure.Counter
        ? CounterResults.qualify(history, verdict)
        : verdict;
  }

  /**
   * Decides a history in which a process begins an operation at the instant at which its previous
   * one ends. A linearization under the line order of the history is a true one. A violation is
   * certain if it remains when such operations count as concurrent. Both can be checked per key.
   * Between the two, a local search looks for a linearization of all keys together.
   */
  private Optional<List<ObjectDecision>> withTies(Problem whole) {
    long most = Math.min(budgetSteps, UNTIED_STEPS * whole.size());
    var search = new MinConflicts(budgetSteps, deadline);
    List<ObjectDecision> untied = List.of();
    for (long steps = Math.min(most, FIRST_BUDGET_STEPS); ; steps = most) {
      var limited = new Linearizable<>(model, steps, chosen, isExplained, deadline);
      var byLines = limited.apart(whole.byLines());
      if (isOrdered(byLines)) {
        return Optional.of(byLines);
      }
      boolean isFirst = untied.isEmpty();
      if (!isFirst && isOrdered(untied)) {
        return Optional.empty();
      }
      untied = limited.apart(whole.untied());
      if (isRefuted(untied)) {
        // A witness is minimal under the true order.
        return Optional.of(ObjectDecision.in(untied, whole, model));
      }
      // A second local search differs from the first only if it has a linearization to start from.
      Optional<List<ObjectDecision>> found =
          isFirst || isOrdered(untied)
              ? ObjectDecision.withTies(untied, whole, model, search)
              : Optional.empty();
      if (found.isPresent() || steps == most) {
        return found;
      }
    }
  }

  private List<ObjectDecision> apart(Problem whole) {
    return Keys.of(whole, model)
        .map(this::decide)
        .orElseGet(() -> List.of(decide(null, () -> whole, budgetSteps)));
  }

  /** Confirms the orders that were found, if every key has one. */
  private Confirmation confirm(History history, List<ObjectDecision> parts) {
    if (!isOrdered(parts)) {
      return Confirmation.SEARCH_ONLY;
    }
    int[][] orders = parts.stream().map(Linearizable::order).toArray(int[][]::new);
    Optional<String> objection = LinearizationVerifier.verify(history, model, orders);
    if (objection.isPresent()) {
      return Confirmation.wrongOrder(objection.get());
    }
    return LinearizationCheck.isAffordable(orders) ? Confirmation.GRAPH : Confirmation.ARRAYS;
  }

  /**
   * Checks all keys together. Linearizability is local (can be checked per key) only if precedence
   * is an interval order. It is not when a process invokes an operation at the instant at which its
   * previous one completes, and then the orders of two keys may contradict each other. In that
   * case, either every key is also linearizable under the line order of the history, or the history
   * is searched as a whole.
   */
  private List<ObjectDecision> together(Problem whole) {
    List<ObjectDecision> byLines = apart(whole.byLines());
    return isOrdered(byLines) ? byLines : List.of(search(null, () -> whole, budgetSteps));
  }

  private static boolean isOrdered(List<ObjectDecision> parts) {
    return parts.stream().allMatch(part -> part.decision() instanceof Ordered);
  }

  private static boolean isRefuted(List<ObjectDecision> parts) {
    return parts.stream().anyMatch(part -> part.decision() instanceof Refuted);
  }

  private static String algorithms(List<ObjectDecision> parts) {
    return parts.stream()
        .map(ObjectDecision::algorithm)
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /**
   * Checks each key separately, first with a small budget. If that finds a violation, the expensive
   * keys are not searched further.
   */
  private List<ObjectDecision> decide(Keys keys) {
    long first = Math.min(budgetSteps, FIRST_BUDGET_STEPS);
    List<ObjectDecision> parts =
        each(keys, i -> decide(keys.names().get(i), () -> keys.part(i), first));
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
  private boolean isOutOfMemory(ObjectDecision part) {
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
    for (Algorithm algorithm : special) {
      Problem problem = source.get();
      Decision decision = ByIntervals.decide(algorithm, problem, model);
      if (!(decision instanceof Undecided)) {
        return ObjectDecision.of(key, source, problem, algorithm.name(), decision);
      }
    }
    return search(key, source, steps);
  }

  private ObjectDecision search(@Nullable Object key, Supplier<Problem> source, long steps) {
    return search(key, source, steps, Budget.memory(deadline));
  }

  private ObjectDecision search(
      @Nullable Object key, Supplier<Problem> source, long steps, long bytes) {
    Problem problem = source.get();
    Decision decision = new GeneralSearch(steps, deadline, bytes).decide(problem, model);
    return ObjectDecision.of(key, source, problem, GeneralSearch.NAME, decision);
  }

  private Verdict valid(
      List<ObjectDecision> parts,
      Confirmation confirmation,
      LinkedHashMap<String, @Nullable Object> stats) {
    int linearized = parts.stream().mapToInt(part -> order(part).length).sum();
    stats.put("linearized", (long) linearized);
    if (linearized <= SHOWN_ORDER && parts.size() == 1) {
      stats.put("linearization", Arrays.stream(order(parts.get(0))).boxed().toList());
    }
    if (linearized == 0) {
      return Verdict.unknown(
              Gap.Cause.NOTHING_TO_CHECK,
              "no operation that the model " + model.name() + " supports completed successfully")
          .withStats(stats);
    }
    String reason = "a legal order of " + linearized + " operations was found and verified";
    return confirmation.applyTo(
        new Verdict(Validity.VALID, List.of(), reason, Evidence.none(), stats, Map.of()));
  }

  private static int[] order(ObjectDecision part) {
    return ((Ordered) part.decision()).order();
  }

  private Verdict unknown(
      List<ObjectDecision> undecided, int parts, LinkedHashMap<String, @Nullable Object> stats) {
    ObjectDecision first = undecided.get(0);
    String where =
        first.key() == null
            ? ""
            : "of %d keys, %d are undecided; the first is %s: "
                .formatted(parts, undecided.size(), first.key());
    String why = ((Undecided) first.decision()).reason();
    String fix = "check a shorter history, or raise the budget";
    if (deadline.isOver()) {
      fix = Budget.Limit.TIME.fix(deadline);
    } else if (isOutOfMemory(first)) {
      fix = Budget.Limit.MEMORY.fix(deadline);
    }
    if (first.key() == null && mayLackKey(first.problem().get())) {
      fix =
          "if each call accesses one of several independent objects, name its key with"
              + " Model.of(name, initial, key, step) or Model.key; otherwise, "
              + fix;
    }
    return Verdict.unknown(Gap.Cause.CHECK_GAVE_UP, where + why + ": " + fix).withStats(stats);
  }

  /** Returns whether the model is a custom one that does not assign a key to every call. */
  private boolean mayLackKey(Problem problem) {
    return isCustom(model)
        && model.structure() instanceof Structure.None
        && Keys.of(problem, model).isEmpty();
  }

  private static boolean isCustom(Model<?> model) {
    if (model instanceof ContinuedClients<?> continued) {
      return isCustom(continued.model());
    }
    return model instanceof Independent<?> each
        ? isCustom(each.model())
        : !model.getClass().getPackageName().equals(Independent.class.getPackageName());
  }

  private Verdict invalid(
      History history,
      List<ObjectDecision> refuted,
      long undecided,
      LinkedHashMap<String, @Nullable Object> stats) {
    if (refuted.get(0).key() != null) {
      stats.put("refuted-keys", (long) refuted.size());
      stats.put("undecided-keys", undecided);
    }
    var violations = new Violations(history, model, deadline, stats);
    return isExplained
        ? violations.explained(refuted, part -> search(part.key(), part.problem(), budgetSteps))
        : violations.unexplained(refuted.get(0));
  }
}
