package dev.ordeal.checkers.transactions.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.LinkedHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A history whose values were changed for a check. Every op keeps its position, so the witnesses of
 * a verdict can show the original ops.
 */
record Rewriting(History original, History rewritten) {
  private static final int WORK_PER_OP = 50;

  /** Applies a change to each op of a client. */
  static Rewriting of(History history, UnaryOperator<Op> change) {
    var builder = History.builder();
    for (Op op : history) {
      Budget.spend(WORK_PER_OP);
      builder.add(op.isNemesis() ? op : change.apply(op));
    }
    return new Rewriting(history, builder.build());
  }

  /** Checks the rewritten history, and returns the verdict with the original ops. */
  Verdict judge(Function<History, Verdict> check) {
    return restored(check.apply(rewritten));
  }

  private Verdict restored(Verdict verdict) {
    var parts = new LinkedHashMap<>(verdict.parts());
    parts.replaceAll((name, part) -> restored(part));
    return new Verdict(
        verdict.validity(),
        verdict.anomalies().stream().map(this::restored).toList(),
        verdict.reason(),
        verdict.evidence(),
        verdict.stats(),
        parts,
        verdict.counts());
  }

  private Anomaly restored(Anomaly anomaly) {
    return new Anomaly(
        anomaly.name(),
        anomaly.because(),
        anomaly.witness().stream().map(this::restored).toList(),
        anomaly.argument(),
        restored(anomaly.breaks()));
  }

  private Op restored(Op op) {
    return op.index() >= 0 ? original.get(op.index()) : op;
  }
}
