import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A custom fault for the manual: a node can still send, but receives nothing. */
final class InboundBlock implements Nemesis {
  private final Map<Object, Network.Imposed> active = new HashMap<>();

  @Override
  public Set<String> fs() {
    return Set.of("block-inbound", "unblock-inbound");
  }

  @Override
  public Object invoke(Op op, Cluster cluster) {
    var input = (Map<?, ?>) op.value();
    if (op.f().equals("unblock-inbound")) {
      active.getOrDefault(input.get("id"), () -> {}).lift();
      return Map.of();
    }
    var node = (String) input.get("node");
    var nodes = cluster.nodes().stream().map(Node::name);
    var links =
        Grudge.oneWay(List.of(node), Stream.concat(nodes, Stream.of(Network.CLIENTS)).toList());
    var network = cluster.capability(Network.class).orElseThrow();
    boolean before = responds(node, cluster);
    active.put(input.get("id"), network.cut(links, Network.Cut.BLACKHOLE));
    boolean after = responds(node, cluster);
    var probe = node + " responded before: " + before + ", after: " + after;
    return Map.of("nodes", List.of(node), "bit", before && !after, "probe", probe);
  }

  @Override
  public void heal(Cluster cluster) {
    active.values().forEach(Network.Imposed::lift);
  }

  private static boolean responds(String node, Cluster cluster) {
    var link = new Grudge.Link(Network.CLIENTS, node);
    var reply = cluster.capability(Probes.class).orElseThrow().links(List.of(link), 1).get(link);
    return reply != null && reply.answer() == Probes.Answer.ANSWERED;
  }
}
