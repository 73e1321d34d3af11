package dev.ordeal.checkers.internal.recovery;

import dev.ordeal.checkers.Recovery;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import java.util.Map;

/** Measures from a history how a system behaved during its faults, and how it recovered. */
public final class RecoveryOf {
  private RecoveryOf() {}

  /**
   * Returns the recovery metrics of a history.
   *
   * @param faultKinds maps each nemesis function that injects a fault to the one that heals it
   */
  public static Recovery history(History history, Map<String, String> faultKinds) {
    return RecoveryMeter.measure(FaultTimeline.of(history, faultKinds), false);
  }

  /** Returns the verdict with the recovery metrics of the cluster and of each node added. */
  public static Verdict addedTo(Verdict verdict, RunFacts facts) {
    var responses = new NodeResponses(facts.timeline(), facts.nodes(), facts.expected().exempt());
    return RecoveryMeter.measure(facts.timeline(), facts.nodes().size() > 1)
        .withNodes(NodeRecovery.of(facts.timeline(), responses))
        .addedTo(verdict);
  }
}
