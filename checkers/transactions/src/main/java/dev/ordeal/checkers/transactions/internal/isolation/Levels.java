package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Result;
import java.util.List;

/**
 * Decides whether transactions satisfy an isolation rule, and finds small subsets that violate it.
 */
final class Levels {
  /** The maximum number of proofs collected at once, which may show several anomalies. */
  static final int PROOFS = 50;

  private static final int FEW = 2_000;

  /** The work per transaction before the first pass. */
  private static final long SETUP = 16;

  private Levels() {}

  /** Decides a rule, unless that takes more than the given work or exceeds the check's limits. */
  static Decision decide(Transactions txns, Rule rule, Order known, long work) {
    return Budget.search(work, () -> decideWithin(txns, rule, known, work), Decision::open);
  }

  private static Decision decideWithin(Transactions txns, Rule rule, Order known, long work) {
    Budget.spend(SETUP * txns.count());
    if (rule.isSimple()) {
      return Saturation.decide(txns, rule, known);
    }
    if (rule.isPlain()) {
      return search(txns, rule, known);
    }
    // Most histories are valid, and a few passes suffice to show that.
    Decision soon = explain(txns, rule, known, Effort.quick(txns.count()));
    if (soon.result() == Result.SAT) {
      return soon;
    }
    Decision less = Budget.search(work / 2, () -> lesser(txns, known), Decision::open);
    return less.isBroken() ? less : soon.isBroken() ? soon : search(txns, rule, known);
  }

  /** Decides a rule that is not simple, and includes the cycles that explain a violation. */
  static Decision explain(Transactions txns, Rule rule, Order known, long work) {
    return Budget.search(work, () -> search(txns, rule, known), Decision::open);
  }

  private static Decision search(Transactions txns, Rule rule, Order known) {
    if (!rule.isPlain()) {
      return Search.decide(txns, rule, known);
    }
    var dependencies = Dependencies.of(txns, new VersionOrder(txns), rule, known);
    List<DependencyCycle> cycles =
        new CycleFinder(dependencies.graph(), ~0)
            .find(PROOFS).stream().map(dependencies::cycle).toList();
    int[] writers = txns.writers();
    return cycles.isEmpty()
        ? Decision.kept()
        : Decision.broken(cycles.stream().map(one -> one.proof(writers)).toList(), cycles);
  }

  /** Checks a weaker rule that is quick to decide. If it is violated, so is every stronger rule. */
  private static Decision lesser(Transactions txns, Order known) {
    Decision causal = Saturation.decide(txns, Rule.CAUSAL, Order.CLIENTS);
    if (known != Order.NONE || !causal.isBroken()) {
      return causal;
    }
    // Without sessions, each transaction is its own client, and the causal check takes quadratic
    // time.
    Rule rule = txns.count() > FEW ? Rule.ATOMIC : Rule.CAUSAL;
    return Saturation.decide(txns, rule, Order.NONE);
  }
}
