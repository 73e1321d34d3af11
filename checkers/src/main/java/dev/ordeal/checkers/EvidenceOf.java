package dev.ordeal.checkers;

import dev.ordeal.checkers.internal.evidence.Holders;
import dev.ordeal.checkers.internal.evidence.RunEvidence;
import dev.ordeal.checkers.internal.evidence.UnaskedNodes;
import dev.ordeal.checkers.internal.liveness.NodeLiveness;
import dev.ordeal.checkers.internal.liveness.NodeResponses;
import dev.ordeal.checkers.internal.recovery.NodeRecovery;
import dev.ordeal.checkers.internal.recovery.RecoveryMeter;
import dev.ordeal.checkers.internal.restarts.FailedRestarts;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.checkers.timeline.internal.shared.RecordedFaults;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The evidence that a history itself gives: what was done, and which faults it met. */
public final class EvidenceOf {
  private EvidenceOf() {}

  /** As below, with nothing expected beyond the default. */
  public static Evidence history(History history, Map<String, String> faultKinds) {
    return history(history, faultKinds, Expectations.standard());
  }

  /**
   * Tallies the operations of clients and the faults of the nemesis, and says what is missing.
   *
   * <p>A fault counts as applied when its injection has an info whose value is not a map with
   * {@code failed}; as one that bit when that map, or that of its heal, has {@code bit} with {@code
   * true}, which is what a probe saw. A heal speaks for all that it heals. A client operation was
   * in flight during a fault if its interval meets the span from the invocation of an injection
   * that bit to the completion of its heal: of the same {@code id} if the injection had one, else
   * the next of this kind, or of everything ({@code heal}), or the end of the history.
   *
   * @param faultKinds the functions of the nemesis that inject, each with the one that heals it
   * @param expected which functions must have succeeded when
   */
  public static Evidence history(
      History history, Map<String, String> faultKinds, Expectations expected) {
    return RunEvidence.planned(FaultTimeline.of(history, faultKinds), expected);
  }

  /**
   * The evidence of a history that no plan of ours made, as an imported one.
   *
   * <p>Which functions of the nemesis inject what is told by their names. Nobody expected anything
   * of it, so that a function never succeeded is a note, and no gap. Gaps are that there is nothing
   * to judge, that nothing succeeded after a fault, and what probes of ours did not see.
   */
  public static Evidence recorded(History history) {
    return RunEvidence.imported(history);
  }

  /** Which functions of the nemesis inject in such a history, each with one that heals it. */
  public static Map<String, String> recordedKinds(History history) {
    return new RecordedFaults(history).kinds();
  }

  /**
   * What a checker said of a history, with all that the history itself tells beside: the evidence,
   * and under {@code recovery} in its stats how the system bore the faults.
   *
   * @param faultKinds the functions of the nemesis that inject, each with the one that heals it
   * @param expected which functions must have succeeded when
   */
  public static Verdict complete(
      Verdict verdict, History history, Map<String, String> faultKinds, Expectations expected) {
    return complete(verdict, history, faultKinds, expected, List.of());
  }

  /**
   * The same for a run of a cluster: whether its nodes were asked at all, who holds what its
   * workload leases, and how long faults kept them away.
   *
   * @param nodes the names of the nodes that clients connect to: process p to the one at p modulo
   *     their number
   */
  public static Verdict complete(
      Verdict verdict,
      History history,
      Map<String, String> faultKinds,
      Expectations expected,
      List<String> nodes) {
    return complete(verdict, history, faultKinds, expected, nodes, Duration.ZERO);
  }

  /**
   * Completes the verdict on a trial that ran to its end. In addition to the evidence, it checks
   * that every node works again, and reports {@code no-progress} for one that does not respond.
   *
   * @param recovery the time that nodes have to recover; zero skips that check
   */
  public static Verdict complete(
      Verdict verdict,
      History history,
      Map<String, String> faultKinds,
      Expectations expected,
      List<String> nodes,
      Duration recovery) {
    var timeline = FaultTimeline.of(history, faultKinds);
    var responses = new NodeResponses(timeline, nodes, expected.exempt());
    var unasked = UnaskedNodes.gap(history, nodes).stream().toList();
    var observed =
        verdict
            .withEvidence(RunEvidence.planned(timeline, expected))
            .withEvidence(new Evidence(Map.of(), Map.of(), unasked));
    var complete =
        RecoveryMeter.measure(timeline, nodes.size() > 1)
            .withNodes(NodeRecovery.of(timeline, responses))
            .addedTo(
                NodeLiveness.addedTo(
                    FailedRestarts.addedTo(observed, timeline), timeline, responses, recovery));
    return expected
        .lease()
        .filter(any -> !nodes.isEmpty())
        .map(lease -> Holders.of(timeline, lease, nodes))
        .map(holders -> complete.withEvidence(holders.evidence()))
        .orElse(complete);
  }
}
