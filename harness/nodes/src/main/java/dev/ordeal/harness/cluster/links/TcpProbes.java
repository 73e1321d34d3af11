package dev.ordeal.harness.cluster.links;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Question;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * Forwards to the internal type of the same name, for programs that used it in earlier releases.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class TcpProbes implements Probes {
  private final Probes target;

  public TcpProbes(
      Question question, Function<Link, Optional<HostPort>> links, Function<Node, HostPort> nodes) {
    this(new dev.ordeal.harness.internal.links.TcpProbes(question, links, nodes));
  }

  public TcpProbes(
      Question question,
      Function<Link, Optional<HostPort>> links,
      Function<Node, HostPort> nodes,
      Consumer<Collection<Integer>> announcement) {
    this(new dev.ordeal.harness.internal.links.TcpProbes(question, links, nodes, announcement));
  }

  private TcpProbes(Probes target) {
    this.target = target;
  }

  public static TcpProbes byNode(
      Function<String, Question> questions,
      Predicate<String> mayBeRelayed,
      Function<Link, Optional<HostPort>> links,
      Function<Node, HostPort> nodes,
      Consumer<Collection<Integer>> announcement) {
    return new TcpProbes(
        dev.ordeal.harness.internal.links.TcpProbes.byNode(
            questions, mayBeRelayed, links, nodes, announcement));
  }

  @Override
  public Optional<String> objection(Collection<Link> disturbed, Disturbance disturbance) {
    return target.objection(disturbed, disturbance);
  }

  @Override
  public Map<Link, Reply> links(Collection<Link> probed, int bytes, Duration timeout) {
    return target.links(probed, bytes, timeout);
  }

  @Override
  public void prepare(Collection<Node> all) {
    target.prepare(all);
  }

  @Override
  public boolean reachesDirectly(Node node) {
    return target.reachesDirectly(node);
  }

  @Override
  public Reply node(Node node) {
    return target.node(node);
  }

  @Override
  public Reply node(Node node, Duration timeout) {
    return target.node(node, timeout);
  }
}
