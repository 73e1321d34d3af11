package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.Recovery;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.rules.RunEvidence;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.RecordedFaults;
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
   * <p>A fault counts as applied if the nemesis op that injects it has an {@code info} completion,
   * unless the value of that completion is a map with the key {@code failed}. A fault counts as
   * confirmed if a probe saw its effect. The nemesis records this as the entry {@code bit: true} in
   * the completion of the injection or of the heal. An entry in a heal applies to every fault that
   * it heals.
   *
   * <p>A client operation was in flight during a confirmed fault if it overlaps the time from the
   * invocation of the injection to the completion of the matching heal. If the injection has an
   * {@code id}, the matching heal is the one with the same id. Otherwise it is the next op that
   * heals this kind of fault, or that heals all faults ({@code heal}). A fault without a heal lasts
   * until the end of the history.
   *
   * @param faultKinds maps each nemesis function that injects a fault to the one that heals it
   * @param expected which functions must succeed, and in which phases
   */
  public static Evidence history(
      History history, Map<String, String> faultKinds, Expectations expected) {
    return Judge.coverage(
        new RunFacts(
            FaultTimeline.of(history, faultKinds),
            expected,
            List.of(),
            Duration.ZERO,
            RecordedFacts.NONE));
  }

  /**
   * Counts the operations and faults of a history whose fault plan is unknown, such as an imported
   * one, and reports the evidence gaps.
   *
   * <p>Whether a nemesis function injects or heals a fault is inferred from its name. No client
   * function is required to succeed, so one that never succeeded is only mentioned in a note. An
   * evidence gap is reported if there are no client operations, if nothing succeeded after a fault,
   * or if Ordeal's probes did not confirm a fault.
   */
  public static Evidence recorded(History history) {
    return RunEvidence.imported(history);
  }

  /**
   * Returns a map from each nemesis function that injects a fault in this history to a function
   * that heals that fault, or to an empty string if none does. Both are inferred from the function
   * names.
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
   * Returns a checker's verdict with the evidence and the recovery metrics of a run on a cluster
   * added. Also checks that the clients really used the cluster's nodes. If clients hold a {@link
   * Lease}, also checks whether faults isolated a holder for long enough to let its lease expire.
   *
   * @param nodes the nodes that clients connect to: process p uses the node at index p modulo the
   *     number of nodes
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
    return Judge.verdict(
        verdict, new RunFacts(timeline, expected, nodes, recovery, RecordedFacts.NONE));
  }
}
