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

/** Derives {@link Evidence} from a history: which operations ran, and under which faults. */
public final class EvidenceOf {
  private EvidenceOf() {}

  /**
   * Returns the evidence of a history with the {@linkplain Expectations#standard default
   * expectations}; see {@link #history(History, Map, Expectations)}.
   */
  public static Evidence history(History history, Map<String, String> faultKinds) {
    return history(history, faultKinds, Expectations.standard());
  }

  /**
   * Counts the client operations and the faults of a history, and reports the evidence gaps.
   *
   * <p>A fault counts as applied if its injection has an {@code info} completion whose value is not
   * a map with the key {@code failed}. It counts as confirmed if the value of that completion, or
   * of its heal's, maps {@code bit} to {@code true}, which records that a probe saw the effect. The
   * value of a heal applies to every fault that it heals.
   *
   * <p>A client operation was in flight during a confirmed fault if it overlaps the time from the
   * invocation of the injection to the completion of its heal. That heal is the one with the same
   * {@code id} if the injection has one, and otherwise the next heal of this kind or of all faults
   * ({@code heal}). A fault without a heal lasts until the end of the history.
   *
   * @param faultKinds maps each nemesis function that injects a fault to the one that heals it
   * @param expected which functions must succeed, and in which phases
   */
  public static Evidence history(
      History history, Map<String, String> faultKinds, Expectations expected) {
    return RunEvidence.planned(FaultTimeline.of(history, faultKinds), expected);
  }

  /**
   * Returns the evidence of a history whose fault plan is unknown, such as an imported one.
   *
   * <p>The roles of the nemesis functions are inferred from their names. There are no expectations,
   * so a function that never succeeded gives a note, not a gap. A gap is reported if there are no
   * client operations, if nothing succeeded after a fault, or if Ordeal's probes did not confirm a
   * fault.
   */
  public static Evidence recorded(History history) {
    return RunEvidence.imported(history);
  }

  /**
   * Infers from their names which nemesis functions of a history inject faults, and maps each to a
   * function that heals it, or to an empty string if none does.
   */
  public static Map<String, String> recordedKinds(History history) {
    return new RecordedFaults(history).kinds();
  }

  /**
   * Returns a checker's verdict with the evidence of the history added, and with the {@link
   * Recovery} metrics in its statistics under {@code recovery}.
   *
   * @param faultKinds maps each nemesis function that injects a fault to the one that heals it
   * @param expected which functions must succeed, and in which phases
   */
  public static Verdict complete(
      Verdict verdict, History history, Map<String, String> faultKinds, Expectations expected) {
    return complete(verdict, history, faultKinds, expected, List.of());
  }

  /**
   * Returns a checker's verdict on a cluster with the evidence and the recovery metrics added. Also
   * checks that clients really used the nodes, and whether faults isolated the holder of a {@link
   * Lease} for long enough to let it expire.
   *
   * @param nodes the nodes that clients connect to: process p uses the one at p modulo their number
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
   * Returns the verdict on a trial that ran to its end, with the evidence and the recovery metrics
   * added. Also checks that every node works again, and reports {@code no-progress} for one that
   * does not respond.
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
    var unasked =
        UnaskedNodes.gap(history, nodes).map(text -> new Gap(Gap.Cause.OTHER, text)).stream()
            .toList();
    var observed =
        verdict
            .withEvidence(RunEvidence.planned(timeline, expected))
            .withEvidence(Evidence.missing(unasked));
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
