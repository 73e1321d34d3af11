package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.internal.capabilities.Failovers;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.injection.Capabilities;
import dev.ordeal.nemesis.internal.injection.Effect;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Mechanism;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.injection.Undo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A failover as the clients of a server see it. The server itself is not touched, so it loses no
 * data, and the history records the links to it as the fault's targets.
 */
public final class FailoverFault implements Mechanism {
  /** Leaves the old primary read-only or gone for good. Its heal only collects the evidence. */
  public static final FaultKind FAILOVER =
      FaultKind.of("failover targets old", "end-failover", FailoverFault::new);

  static final List<FaultKind> KINDS = List.of(FAILOVER);

  private static final String OLD = "old";

  private FailoverFault() {}

  private static Failovers failovers(Cluster cluster) {
    return Capabilities.require(
        cluster, Failovers.class, "imitate a failover: that needs real nodes");
  }

  private static boolean isGone(Parameters parameters) {
    return parameters.text(OLD).equals("gone");
  }

  @Override
  public void requireSupport(Parameters parameters, Cluster cluster) {
    failovers(cluster);
  }

  @Override
  public String variant(Map<?, ?> parameters) {
    return String.valueOf(parameters.get(OLD));
  }

  @Override
  public void requireSupport(Parameters parameters, Node node, Cluster cluster) {
    var failovers = failovers(cluster);
    if (isGone(parameters)) {
      String what = "imitate a failover that moves " + node.name() + " to another address";
      Capabilities.requireNo(cluster, what, failovers.moveObstacle(node));
    } else {
      String what =
          "imitate a failover that makes the connections to " + node.name() + " read-only";
      Capabilities.requireNo(cluster, what, failovers.demotionObstacle(node));
    }
  }

  @Override
  public Effect inject(Parameters parameters, Cluster cluster, Undo undo) {
    var failovers = failovers(cluster);
    var nodes = parameters.nodes(cluster);
    if (nodes.isEmpty()) {
      return Effect.noTarget(parameters);
    }
    var grudges = new LinkedHashMap<String, Map<String, List<String>>>();
    var all = new LinkedHashSet<Link>();
    var moves = new ArrayList<ProbeResult>();
    for (Node node : nodes) {
      var links = isGone(parameters) ? failovers.namedLinksTo(node) : failovers.linksTo(node);
      grudges.put(
          "rest->" + node.name(), Map.of(node.name(), links.stream().map(Link::from).toList()));
      all.addAll(links);
      if (isGone(parameters)) {
        moves.add(move(node, links, cluster));
      }
    }
    var done = Impact.onLinks(grudges, parameters.without(Parameters.TARGETS));
    return new Effect(
        done,
        isGone(parameters)
            ? ProbeResult.any(moves)
            : demote(parameters.request().id(), all, cluster, undo));
  }

  private static ProbeResult move(Node node, Set<Link> links, Cluster cluster) {
    if (cluster
        .capability(Traffic.class)
        .filter(seen -> Collections.disjoint(seen.ever(), links))
        .isPresent()) {
      return new ProbeResult(false, "nothing has connected to " + node.name() + " yet");
    }
    var move = failovers(cluster).moveName(node);
    return new ProbeResult(move.hasMoved(), move.observation());
  }

  private static ProbeResult demote(InjectionId id, Set<Link> links, Cluster cluster, Undo undo) {
    var network = Capabilities.require(cluster, Network.class, "imitate a failover");
    var imposed = network.impose(links, new Network.Disturbance.Demoting());
    undo.addCounted(id, imposed);
    undo.probeAtHeal(() ->
        ConnectionFaults.counted(
            imposed,
            "writes rejected or roles reported",
            () ->
                imposed
                    .obstacle()
                    .orElse(
                        imposed.hasPassedReads()
                            ? ProbeReason.ONLY_READS.text()
                            : ProbeReason.NO_REQUESTS.text())));
    return new ProbeResult(false, ProbeReason.AT_HEAL.text());
  }
}
