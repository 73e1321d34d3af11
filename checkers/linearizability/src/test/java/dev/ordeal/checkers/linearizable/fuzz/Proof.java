package dev.ordeal.checkers.linearizable.fuzz;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.linearizable.internal.LinearizationVerifier;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Verifies the proof that a verdict contains. A linearization must replay on the model. A witness
 * must be part of the history, and must not be linearizable by itself or with other operations of
 * the history.
 *
 * @param <S> the state of the model
 */
record Proof<S>(History history, Model<S> model) {

  /** The number of operations up to which brute force is always fast. */
  static final int SMALL = 12;

  /** The number of operations outside a witness of which all subsets are tried. */
  private static final int OTHERS = 5;

  /**
   * Returns the error in a verdict's proof, if any. An inconclusive verdict is an error only if its
   * linearization or witness was rejected.
   */
  Optional<String> doubt(Verdict verdict) {
    return switch (verdict.validity()) {
      case VALID -> order(verdict).flatMap(this::doubt);
      case INVALID ->
          verdict.anomalies().stream().flatMap(anomaly -> doubt(anomaly).stream()).findFirst();
      case UNKNOWN ->
          Optional.of(verdict.reason()).filter(why -> why.contains("report this as a bug"));
    };
  }

  @SuppressWarnings("unchecked")
  private static Optional<List<Integer>> order(Verdict verdict) {
    return Optional.ofNullable((List<Integer>) verdict.stats().get("linearization"));
  }

  private Optional<String> doubt(List<Integer> order) {
    var objection =
        begins(history).count() <= SMALL
            ? Reachability.objection(history, model, order)
            : Optional.<String>empty();
    return objection
        .or(() -> LinearizationVerifier.verify(history, model, order))
        .map(why -> "shows a wrong order, " + order + ": " + why);
  }

  private Optional<String> doubt(Anomaly anomaly) {
    if (!anomaly.witness().stream().allMatch(op -> history.get(op.index()).equals(op))) {
      return Optional.of("shows a witness that is not of this history: " + anomaly);
    }
    return isAllowed(History.of(anomaly.witness()))
        ? Optional.of("shows a witness that proves nothing: " + anomaly)
        : explanation(anomaly.witness())
            .map(more -> "shows a witness that " + more + " explain: " + anomaly);
  }

  /** Returns the invocations of other operations with which the witness is linearizable. */
  private Optional<List<Integer>> explanation(List<Op> witness) {
    if (begins(history).count() > SMALL) {
      return Optional.empty();
    }
    var inside = witness.stream().map(Op::index).toList();
    int[] others =
        begins(history)
            .filter(at -> !inside.contains(at) && history.outcome(at) != Op.Type.FAIL)
            .limit(OTHERS)
            .toArray();
    for (int set = 1; set < 1 << others.length; set++) {
      int chosen = set;
      var more =
          IntStream.range(0, others.length)
              .filter(i -> (chosen >> i & 1) == 1)
              .mapToObj(i -> others[i])
              .toList();
      var ops =
          history.stream()
              .filter(op ->
                  inside.contains(op.index())
                      || more.contains(op.index())
                      || more.contains(history.partner(op.index())));
      if (isAllowed(History.of(ops.toList()))) {
        return Optional.of(more);
      }
    }
    return Optional.empty();
  }

  private boolean isAllowed(History witness) {
    return begins(witness).count() <= SMALL
        ? Reachability.isLinearizable(witness, model)
        : Linearizable.of(new Bare<>(model)).check(witness).validity() == Validity.VALID;
  }

  private static IntStream begins(History history) {
    return history.stream().filter(op -> !op.type().completes()).mapToInt(Op::index);
  }
}
