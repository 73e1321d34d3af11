package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.anomalies.internal.Diagnosis;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.finalstate.OtherNames;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.explanation.Argument;
import dev.ordeal.checkers.linearizable.internal.graph.Confirmation;
import dev.ordeal.checkers.linearizable.internal.graph.PrecedenceGraph;
import dev.ordeal.checkers.linearizable.internal.graph.WitnessCheck;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.search.GeneralSearch;
import dev.ordeal.checkers.linearizable.internal.witness.GroundedWitness;
import dev.ordeal.checkers.linearizable.internal.witness.IllegalSource;
import dev.ordeal.checkers.linearizable.internal.witness.OtherSuspects;
import dev.ordeal.checkers.linearizable.internal.witness.ProvenWitness;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Turns the refutations of a search into a verdict, if the precedence graph confirms them. */
final class Violations {
  /** The maximum number of non-linearizable keys that are explained. */
  private static final int SHOWN_KEYS = 3;

  /** The steps for confirming a witness if the caller chose speed over an explanation. */
  private static final long QUICK_STEPS = 1_000;

  private static final Set<String> LOSSES = Set.of("lost-write", "lost-element", "lost-append");

  private final History history;
  private final Model<?> model;
  private final boolean isOpaque;
  private final Deadline deadline;
  private final Map<String, @Nullable Object> stats;

  /** A non-linearizable object with its minimal witness. */
  private record Minimised(ObjectDecision part, Problem problem, Decision small) {}

  /**
   * Creates the explainer of one history.
   *
   * @param isOpaque whether only its step function tells what the model's calls mean
   */
  Violations(
      History history,
      Model<?> model,
      boolean isOpaque,
      Deadline deadline,
      Map<String, @Nullable Object> stats) {
    this.isOpaque = isOpaque;
    this.history = history;
    this.model = model;
    this.deadline = deadline;
    this.stats = stats;
  }

  /** Returns the verdict with the operations as the search reported them. */
  Verdict unexplained(ObjectDecision part) {
    Confirmation confirmation = confirm(part.problem().get(), part.decision(), QUICK_STEPS);
    return confirmation.isRejected()
        ? confirmation.defect().withStats(stats)
        : invalid(
            List.of(Diagnosis.of(history, model, Witnesses.unexplained(history, model, part))),
            confirmation);
  }

  /**
   * Returns the verdict with minimal witnesses.
   *
   * @param search the general search, which may replace a specialised algorithm's rejected witness
   */
  Verdict explained(List<ObjectDecision> refuted, UnaryOperator<ObjectDecision> search) {
    var anomalies = new ArrayList<Anomaly>();
    // One confirmed witness proves the verdict.
    boolean isConfirmed = false;
    for (Minimised first :
        refuted.stream().limit(SHOWN_KEYS).parallel().map(this::minimise).toList()) {
      Minimised one = first;
      Confirmation confirmation = confirm(one);
      if (confirmation.isRejected() && isSpecial(one.part())) {
        ObjectDecision again = search.apply(one.part());
        if (again.decision() instanceof Refuted) {
          one = minimise(again);
          confirmation = confirm(one);
        }
      }
      if (confirmation.isRejected()) {
        return confirmation.defect().withStats(stats);
      }
      one = cause(one).orElse(one);
      var witness = (Refuted) one.small();
      if (anomalies.isEmpty()) {
        stats.put("precedence", Witnesses.precedence(one.problem(), witness.operations()));
      }
      anomalies.add(anomaly(one, witness));
      isConfirmed |= confirmation == Confirmation.GRAPH;
    }
    return invalid(anomalies, isConfirmed ? Confirmation.GRAPH : Confirmation.SEARCH_ONLY);
  }

  /** Returns a confirmed violation of which another one is only the consequence. */
  private Optional<Minimised> cause(Minimised one) {
    Optional<IllegalSource> source =
        Budget.search(
            Budget.UNLIMITED,
            () -> IllegalSource.behind(one.problem(), model, (Refuted) one.small(), deadline),
            limit -> Optional.empty());
    return source
        .map(other -> new Minimised(one.part(), other.problem(), other.witness()))
        .filter(other ->
            confirm(other.problem(), other.small(), WitnessCheck.MAX_STEPS) == Confirmation.GRAPH);
  }

  private Anomaly anomaly(Minimised one, Refuted witness) {
    Anomaly found = Witnesses.explained(history, model, one.part(), one.problem(), witness);
    Anomaly cause =
        argued(
            Diagnosis.of(history, model, isOpaque ? grounded(found, one) : found), one.problem());
    return Budget.search(
        Budget.UNLIMITED,
        () -> OtherSuspects.addTo(cause, one.problem(), model, witness, isOpaque, deadline),
        limit -> cause);
  }

  private Anomaly grounded(Anomaly found, Minimised one) {
    var whole = (Refuted) one.part().decision();
    String key = Witnesses.keyPrefix(one.part());
    return Budget.search(
        Budget.UNLIMITED,
        () ->
            GroundedWitness.replacing(
                    found, key, one.part().problem().get(), model, whole, deadline)
                .orElse(found),
        limit -> found);
  }

  /** Gives an argument to a witness that the diagnosis has reduced to one impossible update. */
  private Anomaly argued(Anomaly cause, Problem problem) {
    int one = problem.operationAt(cause.witness().get(0).index());
    if (!cause.argument().isEmpty()
        || cause.witness().size() > 2
        || one < 0
        || model.isPure(problem.call(one))) {
      return cause;
    }
    var argument = Argument.of(problem, model, new int[] {one});
    return new Anomaly(cause.name(), cause.because(), cause.witness(), argument, cause.breaks());
  }

  private Verdict invalid(List<Anomaly> anomalies, Confirmation confirmation) {
    var verdict = new Verdict(Validity.INVALID, anomalies, "", Evidence.none(), stats, Map.of());
    // The read that shows a loss is a stale read too.
    boolean hasLoss = anomalies.stream().map(Anomaly::name).anyMatch(LOSSES::contains);
    return confirmation.applyTo(OtherNames.add(verdict, hasLoss ? Set.of("stale-read") : Set.of()));
  }

  private static boolean isSpecial(ObjectDecision part) {
    return !part.algorithm().equals(GeneralSearch.NAME);
  }

  private Minimised minimise(ObjectDecision part) {
    Problem problem = part.problem().get();
    var found = (Refuted) part.decision();
    Decision small =
        Budget.search(
            Budget.UNLIMITED,
            () -> ProvenWitness.of(problem, model, found, isSpecial(part), deadline),
            limit -> found);
    return new Minimised(part, problem, small);
  }

  private Confirmation confirm(Minimised one) {
    Confirmation confirmation = confirm(one.problem(), one.small(), WitnessCheck.MAX_STEPS);
    // A wrong witness must not escape because it was enlarged beyond the limit.
    return confirmation == Confirmation.SEARCH_ONLY && one.small() != one.part().decision()
        ? confirmation.and(confirm(one.problem(), one.part().decision(), WitnessCheck.MAX_STEPS))
        : confirmation;
  }

  private Confirmation confirm(Problem problem, Decision decision, long steps) {
    if (decision instanceof Undecided withdrawn) {
      return Confirmation.rejected(withdrawn.reason());
    }
    var witness = new BitSet();
    for (int operation : ((Refuted) decision).operations()) {
      witness.set(problem.invocation(operation));
    }
    return WitnessCheck.of(history, model, witness, at -> PrecedenceGraph.call(history, at), steps);
  }
}
