package dev.ordeal.checkers.internal.events;

import dev.ordeal.history.History;
import java.util.List;

/**
 * Describes a node that could not be restarted after all faults were healed. It is stored in the
 * history, in the completion of the final heal. Failures of Ordeal itself are never recorded in
 * this way.
 *
 * @param exited whether the node exited by itself; otherwise it ran but did not become ready
 * @param reason what went wrong, phrased to follow the node's name in a sentence
 * @param log the last lines of the node's log
 * @param alsoDown other nodes that were down although their start did not fail
 * @param expected whether the trial declared that this node may fail to start
 */
public record FailedStart(
    String node,
    boolean exited,
    String reason,
    List<String> log,
    List<String> alsoDown,
    boolean expected) {
  /** Copies the lists. */
  public FailedStart {
    log = List.copyOf(log);
    alsoDown = List.copyOf(alsoDown);
  }

  /** Returns the failed starts that a run recorded; none for older runs. */
  public static List<FailedStart> in(History history) {
    return FinalHeal.reports(history).stream()
        .flatMap(report -> report.event().failedStarts().stream())
        .toList();
  }

  /** Returns a copy that is declared expected, or not. */
  public FailedStart withExpected(boolean isExpected) {
    return new FailedStart(node, exited, reason, log, alsoDown, isExpected);
  }
}
