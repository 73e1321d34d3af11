package dev.ordeal.checkers.sessions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.anomalies.internal.Diagnosis;
import dev.ordeal.history.History;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a register history is sequentially consistent (Lamport). That requires a single
 * order of all operations on all registers that respects each session's order, and in which every
 * read returns the last value written to its key. Timestamps do not affect the result. Keys cannot
 * be checked separately, because each may be consistent on its own while their combination is not.
 *
 * <p>The problem is NP-complete even if all values are unique (Gibbons and Korach). The checker
 * therefore tries the cheapest methods first, and stops at the first that decides:
 *
 * <ol>
 *   <li>the session guarantees of each key, which are necessary and take linear time;
 *   <li>the version order that real time suggests, which proves consistency if it works;
 *   <li>saturation, which derives necessary constraints up to a fixpoint, where a cycle is a
 *       violation;
 *   <li>a search within the derived constraints, limited by a step budget.
 * </ol>
 *
 * <p>A valid verdict is backed by an order that has been replayed. An invalid verdict contains a
 * minimised set of operations that is inconsistent on its own. It explains the cycle or, if only
 * the search could decide, states that no order exists. A read of a value that was never written
 * ({@code thin-air-read}) or that only a failed write wrote ({@code aborted-read}) is an anomaly in
 * itself.
 *
 * @see <a href="https://doi.org/10.1109/TC.1979.1675439">Lamport, How to make a multiprocessor
 *     computer that correctly executes multiprocess programs, 1979</a>
 * @see <a href="https://doi.org/10.1137/S0097539794279614">Gibbons and Korach, Testing shared
 *     memories, 1997</a>
 */
public final class SequentialConsistency extends RegisterChecker {
  private static final String ANOMALY = "sequential-consistency";
  private static final long BUDGET_STEPS = 200_000_000;
  private static final long WITNESS_STEPS = 200_000;

  /** Larger than {@code WITNESS_STEPS}, because these steps only compare vector clocks. */
  private static final long WITNESS_CYCLE_STEPS = 20_000_000;

  private static final int SHOWN_ORDER = 1_000;
  private static final int SHOWN_IMPOSSIBLE = 16;

  private final long budgetSteps;

  private SequentialConsistency(boolean isKeyed, long budgetSteps) {
    super(isKeyed);
    this.budgetSteps = budgetSteps;
  }

  /**
   * Returns a checker for a single register, where {@code write} takes a value and {@code read}
   * returns one.
   */
  public static SequentialConsistency ofRegister() {
    return new SequentialConsistency(false, BUDGET_STEPS);
  }

  /**
   * Returns a checker for one register per key, where the values of {@code read} and {@code write}
   * are {@code [key value]}.
   */
  public static SequentialConsistency ofKeys() {
    return new SequentialConsistency(true, BUDGET_STEPS);
  }

  /**
   * Returns a copy of this checker with the given search budget. The budget counts steps rather
   * than time, so that the verdict is deterministic. The default is 200 million steps, or no step
   * limit if there is a {@link Deadline}.
   *
   * @throws IllegalArgumentException if {@code steps} is not positive
   */
  public SequentialConsistency budget(long steps) {
    if (steps <= 0) {
      throw new IllegalArgumentException("steps must be positive, but was " + steps);
    }
    return new SequentialConsistency(isKeyed, steps);
  }

  @Override
  Verdict judge(History history, boolean hasKeys) {
    var observed = ObservationReader.of(history, hasKeys);
    var stats = new LinkedHashMap<String, @Nullable Object>();
    stats.put("operations", (long) observed.operations());
    stats.put("sessions", (long) observed.sessions());
    stats.put("keys", (long) observed.keys());
    if (!observed.impossible().isEmpty()) {
      stats.put("impossible-reads", (long) observed.impossible().size());
      return invalid(observed.impossible().stream().limit(SHOWN_IMPOSSIBLE).toList(), stats);
    }
    var deadline = Deadline.current();
    boolean isTimed = deadline != Deadline.NONE && budgetSteps == BUDGET_STEPS;
    var decision = SequentialDecision.of(observed, isTimed ? Long.MAX_VALUE : budgetSteps);
    stats.put("algorithm", decision.algorithm());
    stats.put("steps", decision.steps());
    if (decision.culprits().isPresent()) {
      var culprits = observed.only(decision.culprits().get());
      var found = explain(culprits, decision.isCycle());
      return invalid(List.of(Diagnosis.ofSessions(history, hasKeys, found)), stats);
    }
    if (decision.order().isEmpty()) {
      boolean isLate = deadline.isOver();
      return Verdict.unknown(
              Gap.Cause.CHECK_GAVE_UP,
              ("the search for an order of the %d operations gave up after %s: check a shorter"
                      + " history, or %s")
                  .formatted(
                      observed.operations(),
                      isLate ? deadline : decision.steps() + " steps",
                      isLate ? "allow more time" : "raise the budget"))
          .withStats(stats);
    }
    return valid(observed, decision.order().get(), stats);
  }

  private Verdict valid(
      RegisterObservations observed, int[] order, Map<String, @Nullable Object> stats) {
    if (observed.doubt().isPresent()) {
      return Verdict.unknown(Gap.Cause.CHECK_UNDECIDED, observed.doubt().get()).withStats(stats);
    }
    if (observed.reads() == 0) {
      return Verdict.unknown(
              Gap.Cause.NOTHING_TO_CHECK, "no read succeeded, so the writes were never observed")
          .withStats(stats);
    }
    int[] invocations = IntStream.of(order).map(at -> observed.invocation()[at]).toArray();
    var objection = SequentialReplay.objection(observed.history(), isKeyed, invocations);
    if (objection.isPresent()) {
      return Verdict.unknown(
              Gap.Cause.CHECKER_DEFECT,
              "the order that was found fails verification; please report this as a bug: "
                  + objection.get())
          .withStats(stats);
    }
    if (order.length <= SHOWN_ORDER) {
      stats.put("order", Arrays.stream(invocations).boxed().toList());
    }
    String reason = "a legal order of " + order.length + " operations was found and verified";
    return new Verdict(Validity.VALID, List.of(), reason, Evidence.none(), stats, Map.of());
  }

  private static Verdict invalid(List<Anomaly> anomalies, Map<String, @Nullable Object> stats) {
    return new Verdict(Validity.INVALID, anomalies, "", Evidence.none(), stats, Map.of());
  }

  private static Anomaly explain(RegisterObservations culprits, boolean isCycle) {
    var witness =
        SmallerWitness.of(
            culprits,
            isCycle ? SequentialConsistency::hasCycle : SequentialConsistency::hasNoOrder);
    var operations = IntStream.range(0, witness.operations()).boxed().collect(Collectors.toSet());
    String because =
        hasCycle(witness)
            ? SequentialArgument.of(witness)
            : "no order of these %d operations explains the values that the sessions read"
                .formatted(operations.size());
    return new Anomaly(ANOMALY, because, witness.ops(operations));
  }

  private static boolean hasCycle(RegisterObservations observed) {
    var saturation = new Saturation(new Program(observed));
    return saturation.run(WITNESS_CYCLE_STEPS) == Saturation.Outcome.CYCLE;
  }

  private static boolean hasNoOrder(RegisterObservations observed) {
    return SequentialDecision.of(observed, WITNESS_STEPS).culprits().isPresent();
  }
}
