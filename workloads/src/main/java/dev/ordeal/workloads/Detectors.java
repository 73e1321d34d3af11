package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.phases;

import dev.ordeal.checkers.detectors.DetectorCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Generator;
import java.time.Duration;

/**
 * A workload for failure detectors. Clients poll every node for the nodes that it suspects to have
 * failed.
 *
 * <p>A client must implement this operation:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code suspects}</td><td></td><td>{@code {node, suspects}}: the responding node, and the
 * list of nodes that it suspects; both use the cluster's node names</td>
 * <td></td></tr>
 * </table>
 *
 * <p>No detector can distinguish a crashed node from a slow one, so the guarantee has a time bound.
 * A node that has been down for the length of that bound must be suspected by all other nodes
 * (completeness). Once the same time has passed since the last fault, no node may keep suspecting a
 * live node (accuracy). Detection time and false suspicions are reported as metrics.
 *
 * <p>The fault plan must kill nodes for longer than the time bound. The run is inconclusive if a
 * running node never responds that long after a crash.
 *
 * <p>A restart may be slow, so for a restarted node the time bound is counted from its first
 * response. If a fault delays or repeats messages to a node, its bound is counted from when the
 * last of them can arrive. The final phase waits until every node responds, and then polls for the
 * time bound plus one second. The trial's recovery time must be long enough for both.
 *
 * <p>The metrics are those of Chen, Toueg and Aguilera, as means over all pairs of nodes.
 * Suspecting a paused or partitioned node counts as a mistake.
 *
 * <ul>
 *   <li>{@code detection-time-ms}: from the crash of a node until another node suspects it
 *       permanently.
 *   <li>{@code mistake-recurrence-time-ms}: from a false suspicion of a live node to the next one.
 *   <li>{@code mistake-duration-ms}: from a false suspicion to its withdrawal.
 * </ul>
 */
public final class Detectors {
  private static final Duration POLL = Duration.ofMillis(50);

  /** How long polling continues after all nodes respond again and the time bound has passed. */
  private static final Duration AFTER = Duration.ofSeconds(1);

  private Detectors() {}

  /**
   * Returns a workload that checks that crashed nodes are suspected and live nodes are not.
   *
   * @param within the time that the detector may take to notice a crash or a recovery
   */
  public static Workload within(Client.Connector connector, Duration within) {
    Generator poll = eachProcess(invoke("suspects").repeat().stagger(POLL));
    return new Workload(
        "detector",
        connector,
        poll,
        phases(
            eachProcess(invoke("suspects").repeat().stagger(POLL).untilOk()),
            poll.timeLimit(within.plus(AFTER))),
        "detector-within-" + within.toMillis() + "ms",
        DetectorCheckers.within(within));
  }
}
