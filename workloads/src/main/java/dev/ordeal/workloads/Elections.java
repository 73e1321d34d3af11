package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.elections.ElectionCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Generator;
import java.time.Duration;

/**
 * A workload for leader election. Clients poll every node for the current leader.
 *
 * <p>A client must implement this operation:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code leader}</td><td></td><td>{@code {node, leader, term}}: the responding node, the
 * leader that it knows of (or nil), and that leader's term if the system has
 * terms</td><td></td></tr>
 * </table>
 *
 * <p>A node counts as leader when it reports itself as leader. There are two guarantees, which
 * {@link #exclusiveTerms} combines. {@link #exclusive} requires that no two nodes lead at the same
 * time. Most applications need this guarantee, but it depends on clocks. {@link #terms} requires
 * that no two nodes lead in the same term. It does not depend on clocks, but a paused or
 * partitioned node may still believe for a while that it leads, so the recipients of its commands
 * must check the term.
 *
 * <p>After the final heal, the nodes must agree on a leader.
 *
 * <p>Some node must lead within the time bound, but a follower that is still restarting has the
 * whole recovery time to respond. The final phase ends early once the nodes have agreed for the
 * stability period.
 *
 * <p>It does not prove a split brain if two nodes each report themselves as leader once, because
 * the first may have stepped down before the second took over. Two nodes led at once if node A
 * reports itself as leader both before and after node B does. Both of A's reports must have the
 * same term or, in a system without terms, lie within half a second of each other. The latter
 * assumes that two elections take longer, and does not apply if the history shows faster ones. A
 * request that is sent to a paused node counts from the end of the pause.
 *
 * <p>A run without a proven violation is inconclusive if:
 *
 * <ul>
 *   <li>there are fewer clients than nodes;
 *   <li>faults were injected, but no leader lost its leadership while it was stopped or isolated. A
 *       milder fault on the leader also counts, if no election began without one;
 *   <li>faults were injected, but no running leader was cut off from its peers or its store until
 *       another node led. On a cluster, {@code Plan.everything()} begins with such a partition.
 *       This does not apply to {@link #terms};
 *   <li>a network fault deposed a leader that then did not respond for half a second after its
 *       successor led, and no leader deposed in this way was seen to step down. This does not apply
 *       to {@link #terms};
 *   <li>without terms, A's reports enclose B's but are too far apart for a proof, and no fault on A
 *       began between them;
 *   <li>for 300 ms, a follower names a second leader for a term, and no client reaches that leader;
 *   <li>after the final heal, the responding nodes disagreed for more than the time bound plus one
 *       second, or do not agree at the end.
 * </ul>
 *
 * <p>The default plan isolates the leader. In a plan of your own, use {@code rolling partition
 * isolate-one}, which isolates each node in turn, and let each partition last longer than an
 * election takes. For {@link #terms}, it suffices to kill the leader.
 *
 * <p>Clients poll every 50 ms and see only responses, so a brief split brain can go unseen. The
 * verdict states the shortest overlap that the run could see.
 */
public final class Elections {
  private static final Duration POLL = Duration.ofMillis(50);

  private Elections() {}

  /**
   * Returns a workload that checks that at most one node leads at any time.
   *
   * @param within the time after the last fault within which the nodes must agree on a leader
   */
  public static Workload exclusive(Client.Connector connector, Duration within) {
    return workload(connector, within, ElectionCheckers.exclusive(within), "exclusive");
  }

  /**
   * Returns a workload that checks that each term has at most one leader.
   *
   * @param within the time after the last fault within which the nodes must agree on a leader
   */
  public static Workload terms(Client.Connector connector, Duration within) {
    return workload(connector, within, ElectionCheckers.terms(within), "terms");
  }

  /**
   * Returns a workload that checks that at most one node leads at any time, and that each term has
   * at most one leader.
   *
   * @param within the time after the last fault within which the nodes must agree on a leader
   */
  public static Workload exclusiveTerms(Client.Connector connector, Duration within) {
    return workload(connector, within, ElectionCheckers.exclusiveTerms(within), "exclusive-terms");
  }

  private static Workload workload(
      Client.Connector connector, Duration within, Checker checker, String guarantee) {
    Generator poll = eachProcess(invoke("leader").repeat().stagger(POLL));
    return new Workload(
        "election",
        connector,
        poll,
        LeaderPolling.of(POLL, within),
        "election-" + guarantee + "-within-" + within.toMillis() + "ms",
        checker);
  }
}
