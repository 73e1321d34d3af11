package dev.ordeal.checkers.linearizable.fuzz;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.problem.Keys;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.search.GeneralSearch;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks a history with every linearizability algorithm and compares the verdicts. It uses the
 * model's specialised algorithms, the general search with and without hints, and brute force if the
 * history is small enough.
 *
 * @param <S> the state of the model
 */
public final class Differential<S> {

  /** The verdict on a history. */
  public enum Judgement {
    VALID,
    INVALID,
    /** No operation succeeded, so there is nothing to check. */
    NOTHING,
    UNKNOWN
  }

  /**
   * The result of comparing the algorithms on one history.
   *
   * @param judgement the correct verdict, if known
   * @param complaints the errors found, by the name of the algorithm that made them
   * @param unknowns the algorithms that gave up
   * @param algorithm the algorithm that decided the history when the checker was free to choose
   */
  public record Outcome(
      Judgement judgement,
      TreeMap<String, String> complaints,
      Set<Variant> unknowns,
      String algorithm) {}

  /** The checker configurations that are compared. */
  public enum Variant {
    MADE_FOR_IT,
    SEARCH,
    SEARCH_WITHOUT_HINTS
  }

  private static final Variant[] DECIDERS = Variant.values();
  private static final long MIDDLING_BUDGET_STEPS = 30_000;

  private final Model<S> model;
  private final Linearizable<?>[] deciders;

  /** Creates a comparison of the algorithms for a model. */
  public Differential(Model<S> model) {
    this.model = model;
    this.deciders =
        new Linearizable<?>[] {
          Linearizable.of(model),
          Linearizable.of(model).bySearchAlone(),
          Linearizable.of(new Bare<>(model))
        };
  }

  /** Checks a small history, with brute force as the oracle. */
  public Outcome small(History history) {
    return judge(history, right(history, Reachability.isLinearizable(history, model)), true);
  }

  /**
   * Checks a small history like {@link #small}, but does not make the searches compute a witness of
   * a violation, which takes longer than everything else.
   */
  public Outcome smallWithFewerWitnesses(History history) {
    Judgement right = right(history, Reachability.isLinearizable(history, model));
    if (right != Judgement.INVALID || Keys.of(Problem.of(history, model), model).isPresent()) {
      return judge(history, right, true);
    }
    var outcome = judge(history, right, true, List.of(Variant.MADE_FOR_IT));
    refute(history, model, Variant.SEARCH, outcome);
    refute(history, new Bare<>(model), Variant.SEARCH_WITHOUT_HINTS, outcome);
    return outcome;
  }

  private static <S> void refute(History history, Model<S> model, Variant who, Outcome outcome) {
    var search = new GeneralSearch(Linearizable.STANDARD_BUDGET_STEPS);
    var decision = search.decide(Problem.of(history, model), model);
    if (!(decision instanceof Decision.Refuted)) {
      outcome.complaints().put(who.name(), "says " + decision + " of what is INVALID");
    }
  }

  /** Checks a history that is too large for brute force; a search may give up. */
  public Outcome middling(History history) {
    return judge(history, Judgement.UNKNOWN, false);
  }

  /** Checks a history that is too large for brute force and is known to be linearizable. */
  public Outcome knownValid(History history) {
    return judge(history, right(history, true), false);
  }

  private Judgement right(History history, boolean isLinearizable) {
    if (!isLinearizable) {
      return Judgement.INVALID;
    }
    return history.clientOps().anyMatch(op -> op.type() == Type.OK && model.knows(op.f()))
        ? Judgement.VALID
        : Judgement.NOTHING;
  }

  private Outcome judge(History history, Judgement right, boolean isSmall) {
    return judge(history, right, isSmall, List.of(DECIDERS));
  }

  private Outcome judge(
      History history, Judgement right, boolean isSmall, List<Variant> requested) {
    var proof = new Proof<>(history, model);
    var complaints = new TreeMap<String, String>();
    var unknowns = EnumSet.noneOf(Variant.class);
    String algorithm = "none";
    Judgement expected = right;
    for (Variant who : requested) {
      Linearizable<?> decider = deciders[who.ordinal()];
      try {
        var verdict =
            (isSmall ? decider : decider.budget(MIDDLING_BUDGET_STEPS))
                .judge(Reading.ofPlain(history));
        Judgement actual = judgement(verdict);
        if (actual == Judgement.UNKNOWN && !isSmall) {
          unknowns.add(who);
        } else if (expected == Judgement.UNKNOWN) {
          expected = actual;
        } else if (actual != expected) {
          complaints.put(who.name(), "says " + actual + " of what is " + expected + show(verdict));
        }
        proof
            .doubt(verdict)
            .ifPresent(why -> complaints.putIfAbsent(who.name(), why + show(verdict)));
        if (who == Variant.MADE_FOR_IT) {
          algorithm = String.valueOf(verdict.stats().get("algorithm"));
        }
      } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
        complaints.put(who.name(), "throws " + thrown + " at " + place(thrown));
      }
    }
    return new Outcome(expected, complaints, unknowns, algorithm);
  }

  private static Judgement judgement(Verdict verdict) {
    // A counter with a verified order is still inconclusive if its updates return suspect numbers.
    if (verdict.stats().get("linearized") instanceof Long count && count > 0) {
      return Judgement.VALID;
    }
    return switch (verdict.validity()) {
      case VALID -> Judgement.VALID;
      case INVALID -> Judgement.INVALID;
      case UNKNOWN ->
          verdict.reason().startsWith("no operation that the model")
              ? Judgement.NOTHING
              : Judgement.UNKNOWN;
    };
  }

  private static String show(Verdict verdict) {
    return "%n    %s, %s %s %s"
        .formatted(
            verdict.stats().get("algorithm"),
            verdict.stats().get("linearization"),
            verdict.reason(),
            verdict.anomalies());
  }

  private static String place(Throwable thrown) {
    var trace = thrown.getStackTrace();
    return trace.length == 0 ? "nowhere" : trace[0].toString();
  }
}
