package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Answer;
import java.util.List;

/** Decides whether transactions keep a rule, and which few of them break it already. */
final class Levels {
  /** So many proofs are collected at once: there may be several anomalies. */
  static final int PROOFS = 50;

  private static final int FEW = 2_000;
  private static final int FEW_LOOKS = 8;

  private Levels() {}

  static Decision decide(Transactions txns, Rule rule, Order known, Effort effort) {
    if (rule.isSimple()) {
      return Saturation.decide(txns, rule, known);
    }
    if (rule.isPlain()) {
      return explain(txns, rule, known, effort);
    }
    // Most histories are valid, and a few looks tell it.
    Decision soon = explain(txns, rule, known, new Effort(FEW_LOOKS * (txns.count() + 1L)));
    if (soon.answer() == Answer.YES) {
      return soon;
    }
    Decision less = lesser(txns, known);
    return less.isBroken() ? less : soon.isBroken() ? soon : explain(txns, rule, known, effort);
  }

  /** The same of a rule that is not simple, with the circuits that tell why it is broken. */
  static Decision explain(Transactions txns, Rule rule, Order known, Effort effort) {
    if (!rule.isPlain()) {
      return Search.decide(txns, rule, known, effort);
    }
    var dependencies = Dependencies.of(txns, new VersionOrder(txns), rule, known);
    List<DependencyCycle> circuits =
        new CycleFinder(dependencies.graph(), ~0)
            .find(PROOFS).stream().map(dependencies::circuit).toList();
    int[] writers = txns.writers();
    return circuits.isEmpty()
        ? Decision.kept()
        : Decision.broken(circuits.stream().map(one -> one.proof(writers)).toList(), circuits);
  }

  /** Whatever asks for more is broken, too, where not even that is kept, and that is soon told. */
  private static Decision lesser(Transactions txns, Order known) {
    Decision causal = Saturation.decide(txns, Rule.CAUSAL, Order.CLIENTS);
    if (known != Order.NONE || !causal.isBroken()) {
      return causal;
    }
    // Without clients each transaction is looked at by itself, which takes the square of the time.
    Rule rule = txns.count() > FEW ? Rule.ATOMIC : Rule.CAUSAL;
    return Saturation.decide(txns, rule, Order.NONE);
  }
}
