package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Probes simulated links and nodes by inspecting their state. A probe must not advance time or
 * consume random numbers, because that would change the run.
 */
final class SimulatedProbes implements Probes {
  private final SimulatedCluster cluster;

  SimulatedProbes(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public Map<Link, Reply> links(Collection<Link> links, int bytes, Duration timeout) {
    var replies = new LinkedHashMap<Link, Reply>();
    links.forEach(link -> replies.put(link, link(link, bytes, timeout)));
    return replies;
  }

  private Reply link(Link link, int bytes, Duration timeout) {
    var there = cluster.links().cut(link);
    if (there == Cut.REFUSE) {
      return new Reply(Answer.REFUSED, Duration.ZERO);
    }
    if (there == Cut.BLACKHOLE) {
      return new Reply(Answer.SILENT, timeout);
    }
    var end = link.to().equals(Network.CLIENTS) ? link.from() : link.to();
    var node = node(cluster.member(end), timeout);
    return node.answer() == Answer.ANSWERED
        ? new Reply(Answer.ANSWERED, node.after().plusNanos(cluster.links().meanDelay(link, bytes)))
        : node;
  }

  @Override
  public Reply node(Node node) {
    return node(node, PATIENCE);
  }

  @Override
  public Reply node(Node node, Duration timeout) {
    var incarnation = cluster.member(node).incarnation();
    if (incarnation == null) {
      return new Reply(Answer.REFUSED, Duration.ZERO);
    }
    return incarnation.isSuspended()
        ? new Reply(Answer.SILENT, timeout)
        : new Reply(Answer.ANSWERED, Duration.ofNanos(incarnation.backlogNanos()));
  }
}
