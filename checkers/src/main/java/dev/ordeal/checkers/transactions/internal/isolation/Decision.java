package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Answer;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Whether transactions keep a rule.
 *
 * @param answer whether they do
 * @param proofs if they do not: some that alone break it already, each in ascending order
 * @param circuits what cannot be, if that is all there is to it; of those that rest on choices each
 *     rules out one
 * @param isReplayed whether an order of all was found, one after the other, that replays
 */
record Decision(
    Answer answer, List<int[]> proofs, List<DependencyCycle> circuits, boolean isReplayed) {

  static Decision kept() {
    return new Decision(Answer.YES, List.of(), List.of(), false);
  }

  /** It holds, for the transactions were done again one after the other. */
  static Decision replayed() {
    return new Decision(Answer.YES, List.of(), List.of(), true);
  }

  static Decision open() {
    return new Decision(Answer.OPEN, List.of(), List.of(), false);
  }

  /** Each of these groups alone breaks it. */
  static Decision broken(List<IntStream> proofs, List<DependencyCycle> circuits) {
    return new Decision(
        Answer.NO,
        proofs.stream().map(proof -> proof.distinct().sorted().toArray()).toList(),
        circuits,
        false);
  }

  boolean isBroken() {
    return answer == Answer.NO;
  }
}
