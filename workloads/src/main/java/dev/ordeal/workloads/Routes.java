package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.phases;

import dev.ordeal.checkers.routes.RouteCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * A workload for networks whose nodes forward messages, such as meshes, overlays and gateways with
 * redundant paths. Each client instructs its node to contact every node in turn.
 *
 * <p>A client must implement this operation:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code reach}</td><td>{@code {to}}: the name of the destination</td>
 * <td>{@code {way}}: the nodes on the path, including both ends; or nothing if the path is
 * unknown</td>
 * <td>no response arrived, or the client threw an exception</td></tr>
 * </table>
 *
 * <p>The workload adds the source node to each completion as {@code from}. All node names are those
 * of the cluster.
 *
 * <p>The checker reports {@code unreachable} if at least three consecutive attempts fail, for
 * longer than the time bound, while the topology is stable and some path is intact. If attempts
 * also fail at random, it does so only if the estimated probability that the failures are random is
 * below one in a million. The verdict counts the unreachable pairs of nodes, and the distinct paths
 * with a loop.
 *
 * <p>The checker learns from the injected faults when each link was intact. A restarted node counts
 * as recovered when it accepts connections, and a delayed link when its ends reach each other
 * again. Only partitions, and faults that stop or pause nodes until their heal, have a known
 * effect. During any other fault, including a bounce and a stall, the topology is unknown, and
 * failures are no violation.
 *
 * <p>Clients only sample the routes, so the check has a resolution of half the time bound. The
 * <em>deadline</em> is one and a half times the bound. A valid verdict needs a fault that forces a
 * detour for longer than the deadline; without redundant links, any broken link counts. On real
 * nodes, add a few seconds, because a fault counts as active only after a probe has confirmed it.
 * The run is also inconclusive if, in a stable period longer than the bound:
 *
 * <ul>
 *   <li>a connected pair did not succeed by the deadline, or the period outlasted the deadline and
 *       the pair did not succeed after the bound. To avoid this, give every node a client, and give
 *       clients a timeout well below half the bound;
 *   <li>a pair had no success for as long as the deadline, and one attempt outlasted the bound;
 *   <li>pairs without a success for the bound failed more often than random loss explains, or one
 *       pair failed intermittently far more often than attempts did without faults. Both tests have
 *       a significance of 1 %.
 * </ul>
 *
 * <p>The partitions of the default plan usually split the network, which leaves no detour. So use a
 * plan of your own that cuts one link. For a bound of 2 s, use {@code partition n1|n2, once for 8 s
 * after 3 s}, and a client timeout of about 300 ms.
 *
 * <p>While the topology is unknown or keeps changing, an outage makes the run inconclusive if one
 * path seemed intact for as long as the deadline. Apart from the known effects, a path counts as
 * broken only while a fault visibly keeps one of its nodes from responding to clients. A slow or
 * lossy link between nodes never counts as broken, because a routing bug looks the same.
 */
public final class Routes {
  private static final Duration SLOWEST_PACE = Duration.ofMillis(5);
  private static final Duration FASTEST_PACE = Duration.ofNanos(100_000);

  /** How often each pair is tried within the time bound, unless that exceeds the fastest pace. */
  private static final long SAMPLES = 8;

  /** The pause between the requests of one client that waits for its node after the final heal. */
  private static final Duration RETRY = Duration.ofMillis(100);

  /** How long requests continue after all nodes respond again and the time bound has passed. */
  private static final Duration AFTER = Duration.ofSeconds(1);

  private Routes() {}

  /**
   * Returns a workload that checks that a node can reach every node to which some path connects it,
   * and that no path visits a node twice.
   *
   * @param within the time that the network may take to find a new path after a link or a node
   *     fails or recovers, and to find its first paths after the trial starts
   * @param links the pairs of neighbouring nodes, such as {@code "n1|n2", "n2|n3", "n3|n1"}
   */
  public static Workload within(Client.Connector connector, Duration within, String... links) {
    String mesh = String.join(",", links);
    List<String> nodes =
        Arrays.stream(mesh.split("[|,]")).map(String::strip).distinct().sorted().toList();
    // In turn, so that clients that wait for an unreachable node still try all the others.
    Generator reach =
        Numbered.ops((random, number, context) -> {
          long turn = context.random(0).nextInt(nodes.size()) + number;
          return Op.invoke("reach", Map.of("to", nodes.get((int) (turn % nodes.size()))));
        });
    Generator requests = eachProcess(reach).stagger(pace(within, nodes.size()));
    return new Workload(
        "routes",
        new NodeTagger(Outcomes.standard().reads("reach").connector(connector)),
        requests,
        phases(eachProcess(reach.stagger(RETRY).untilOk()), requests.timeLimit(within.plus(AFTER))),
        "routes-within-" + within.toMillis() + "ms-over-" + mesh,
        RouteCheckers.within(within, mesh));
  }

  private static Duration pace(Duration within, int nodes) {
    long nanos = within.toNanos() / (SAMPLES * Math.max(1, nodes * nodes));
    return Duration.ofNanos(
        Math.max(FASTEST_PACE.toNanos(), Math.min(nanos, SLOWEST_PACE.toNanos())));
  }
}
