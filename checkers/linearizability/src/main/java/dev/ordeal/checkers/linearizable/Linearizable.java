package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Structure;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.custom.CustomCode;
import dev.ordeal.checkers.internal.custom.MissingElement;
import dev.ordeal.checkers.internal.custom.ModifiedState;
import dev.ordeal.checkers.internal.custom.Unexplained;
import dev.ordeal.checkers.linearizable.internal.LinearizationVerifier;
import dev.ordeal.checkers.linearizable.internal.algorithm.Algorithm;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.graph.Confirmation;
import dev.ordeal.checkers.linearizable.internal.graph.LinearizationCheck;
import dev.ordeal.checkers.linearizable.internal.problem.Keys;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.search.ContinuedClients;
import dev.ordeal.checkers.models.Independent;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.internal.ImportTraits;
import dev.ordeal.history.History;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * <p>For a result that is too large for the graph, {@code confirmed-by} is {@code array-replay} if
 * a replay of the order confirmed a valid verdict. It is {@code search-only} if a violation could
 * not be confirmed; the verdict is then still invalid. The statistic {@code algorithm} names the
 * algorithm that ran.
 *
 * @param <S> the type of the model's state
 */
public final class Linearizable<S> implements Checker, CustomCode {
  /**
   * The default number of search steps after which the verdict is unknown. If there is a {@link
   * Deadline}, the deadline applies instead of this default. Regardless of the remaining budget,
   * the search also gives up once its stored configurations occupy 160 MiB, or, with a deadline, a
   * quarter of the maximum heap.
   */
  public static final long STANDARD_BUDGET_STEPS = 100_000_000;

  /** Longer orders are verified, but not included in the statistics. */
  private static final int SHOWN_ORDER = 1_000;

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
    try {
      return new Linearizable<>(each, budgetSteps, chosen, isExplained, deadline)
          .until(Deadline.current())
          .judge(reading.plain());
    } catch (ModifiedState modified) {
      return Verdict.unknown(Gap.Cause.CHECKER_DEFECT, String.valueOf(modified.getMessage()));
    } catch (MissingElement missing) {
      return Verdict.unknown(
          Gap.Cause.UNREADABLE_HISTORY,
          "for the model " + model.name() + ", " + missing.getMessage());
    }
  }

  /** Captures the deadline, because the search may run on other threads. */
  private Linearizable<S> until(Deadline current) {
    boolean isTimed = current != Deadline.NONE && budgetSteps == STANDARD_BUDGET_STEPS;
    long steps = isTimed ? Long.MAX_VALUE : budgetSteps;
    return new Linearizable<>(model, steps, chosen, isExplained, current);
  }

  private Verdict judge(History history) {
    var whole = Problem.of(history, model);
    List<ObjectDecision> parts = stages().decide(whole);
    Confirmation confirmation = confirm(history, parts);
    if (confirmation.isRejected() && whole.isTied() && parts.size() > 1) {
      parts = stages().together(whole);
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
        ? qualified(history, parts.get(0).key() != null, valid(parts, confirmation, stats))
        : unknown(undecided, parts.size(), stats);
  }

  private Stages stages() {
    return new Stages(model, budgetSteps, chosen, deadline);
  }

  private Verdict qualified(History history, boolean hasKeys, Verdict verdict) {
    Verdict observed =
        hasKeys && isCustom(model) ? UnobservedKeys.qualify(history, model, verdict) : verdict;
    return model.structure() instanceof Structure.Counter
        ? CounterResults.qualify(history, observed)
        : observed;
  }

  /** Confirms the orders that were found, if every key has one. */
  private Confirmation confirm(History history, List<ObjectDecision> parts) {
    if (!Stages.isOrdered(parts)) {
      return Confirmation.SEARCH_ONLY;
    }
    int[][] orders = parts.stream().map(Linearizable::order).toArray(int[][]::new);
    Optional<String> objection = LinearizationVerifier.verify(history, model, orders);
    if (objection.isPresent()) {
      return Confirmation.wrongOrder(objection.get());
    }
    return LinearizationCheck.isAffordable(orders) ? Confirmation.GRAPH : Confirmation.ARRAYS;
  }

  private static String algorithms(List<ObjectDecision> parts) {
    return parts.stream()
        .map(ObjectDecision::algorithm)
        .distinct()
        .collect(Collectors.joining(", "));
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
    } else if (stages().isOutOfMemory(first)) {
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
    return isOpaque() && Keys.of(problem, model).isEmpty();
  }

  private boolean isOpaque() {
    return isCustom(model) && model.structure() instanceof Structure.None;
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
    var violations = new Violations(history, model, isOpaque(), deadline, stats);
    return isExplained && !Unexplained.isRunning()
        ? violations.explained(
            refuted, part -> stages().search(part.key(), part.problem(), budgetSteps))
        : violations.unexplained(refuted.get(0));
  }

  /**
   * @hidden
   */
  @Override
  public boolean hasCustomCode() {
    return isCustom(model);
  }

  private static boolean isCustom(Model<?> model) {
    if (model instanceof ContinuedClients<?> continued) {
      return isCustom(continued.model());
    }
    return model instanceof Independent<?> each
        ? isCustom(each.model())
        : !model.getClass().getPackageName().equals(Independent.class.getPackageName());
  }
}
