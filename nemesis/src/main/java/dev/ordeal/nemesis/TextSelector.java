package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import dev.ordeal.nemesis.internal.injection.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Resolves the plan text of {@link Targets} and of a {@link Shape} on a cluster. */
final class TextSelector implements Selector {
  private final Optional<Node> leader;

  TextSelector() {
    this(Optional.empty());
  }

  private TextSelector(Optional<Node> leader) {
    this.leader = leader;
  }

  @Override
  public List<Node> nodes(String targets, Cluster cluster, RandomGenerator random) {
    return Targets.of(targets).choose(cluster, random);
  }

  @Override
  public Grudge links(String shape, Cluster cluster, RandomGenerator random) {
    return ShapeParser.parse(shape, cluster).grudge(withLeader(cluster, leader), random);
  }

  /** Returns a view of a cluster in which no query for the leader reaches a node. */
  private static Cluster withLeader(Cluster cluster, Optional<Node> leader) {
    Leadership fixed = () -> leader;
    return new ForwardingCluster(cluster) {
      @Override
      public <C> Optional<C> capability(Class<C> kind) {
        return kind == Leadership.class ? Optional.of(kind.cast(fixed)) : super.capability(kind);
      }
    };
  }

  @Override
  public boolean needsLeader(String shape, Cluster cluster) {
    return shape.contains(Side.LEADER)
        && names(ShapeParser.parse(shape, cluster), cluster).stream()
            .anyMatch(name -> Side.isLeader(name, cluster));
  }

  @Override
  public Selector ledBy(Node node) {
    return new TextSelector(Optional.of(node));
  }

  private static List<String> names(Shape shape, Cluster cluster) {
    var leaderless = withLeader(cluster, Optional.empty());
    return shape.named().stream()
        .flatMap(side -> Side.of(side, leaderless).names().stream())
        .toList();
  }

  @Override
  public boolean isRandom(String shape) {
    return Shape.of(shape).isRandom();
  }

  @Override
  public List<Node> candidates(String word, Cluster cluster) {
    Targets targets = Targets.of(word);
    Targets widest =
        targets instanceof Targets.OfRole some ? Targets.allOf(some.role()) : Targets.all();
    return (isNamed(word) ? targets : widest).choose(cluster, new SplittableRandom(0));
  }

  @Override
  public boolean isNamed(String targets) {
    return Targets.of(targets) instanceof Targets.Named;
  }

  @Override
  public void requireLinks(String word, Cluster cluster) {
    var shape = ShapeParser.parse(word, cluster);
    shape.requireSupport(cluster);
    var known = new ArrayList<>(ClusterNames.all(cluster));
    known.add(Network.CLIENTS);

    for (String name : names(shape, cluster)) {
      if (Side.isLeader(name, cluster)) {
        Targets.leader().requireSupport(cluster);
      } else if (!known.containsAll(Services.nodesNamed(cluster, name))) {
        throw new SetupFailure(
            "a fault targets the links of unknown node "
                + name
                + "; the valid names are "
                + known
                + ClusterNames.services(cluster));
      }
    }
  }
}
