package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.budget.Budget.Limit;
import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Result;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The result of deciding whether transactions satisfy the visibility rule of an isolation level.
 *
 * @param result whether the rule is satisfied
 * @param proofs if the rule is violated, sets of transactions that each violate it on their own, in
 *     ascending order
 * @param cycles the dependency cycles that prove a violation, if available; a cycle that depends on
 *     a guessed version order rules out only that guess
 * @param serialOrder the invocations of all transactions in a serial order, if one was replayed
 * @param limit the limit that left the rule undecided
 */
record Decision(
    Result result,
    List<int[]> proofs,
    List<DependencyCycle> cycles,
    int @Nullable [] serialOrder,
    @Nullable Limit limit) {

  static Decision kept() {
    return new Decision(Result.SAT, List.of(), List.of(), null, null);
  }

  /** Returns the decision that the rule holds, as verified by a serial replay. */
  static Decision replayed(Transactions txns, int[] order) {
    int[] invocations = IntStream.of(order).map(txn -> txns.places()[txn]).toArray();
    return new Decision(Result.SAT, List.of(), List.of(), invocations, null);
  }

  static Decision open(Limit limit) {
    return new Decision(Result.UNKNOWN, List.of(), List.of(), null, limit);
  }

  /** Returns the decision that each of the given groups violates the rule on its own. */
  static Decision broken(List<IntStream> proofs, List<DependencyCycle> cycles) {
    return new Decision(
        Result.UNSAT,
        proofs.stream().map(proof -> proof.distinct().sorted().toArray()).toList(),
        cycles,
        null,
        null);
  }

  boolean isReplayed() {
    return serialOrder != null;
  }

  boolean isBroken() {
    return result == Result.UNSAT;
  }
}
