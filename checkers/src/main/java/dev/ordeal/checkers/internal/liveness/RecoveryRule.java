package dev.ordeal.checkers.internal.liveness;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.facts.internal.shared.RunFacts;

/** Decides whether the nodes of a run work after the final heal. */
public final class RecoveryRule {
  private RecoveryRule() {}

  /** Returns the anomalies, obligations and findings about recovery. */
  public static Verdict check(RunFacts facts) {
    var responses = new NodeResponses(facts.timeline(), facts.nodes(), facts.expected().exempt());
    return NodeLiveness.addedTo(Verdict.valid(), facts.timeline(), responses, facts.recovery());
  }
}
