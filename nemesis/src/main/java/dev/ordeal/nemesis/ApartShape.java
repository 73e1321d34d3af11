package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import java.util.List;
import java.util.random.RandomGenerator;

/** Isolates one named node from all others; see {@link Shape#apart}. */
record ApartShape(String node) implements Shape {
  static final String REST = "|" + Side.REST;

  @Override
  public Grudge grudge(List<String> nodes, RandomGenerator random) {
    return apart(Side.of(node, nodes));
  }

  @Override
  public Grudge grudge(Cluster cluster, RandomGenerator random) {
    return apart(Side.of(node, cluster));
  }

  private static Grudge apart(Side side) {
    return Grudge.between(List.of(side.nodes(), side.rest()));
  }

  @Override
  public List<String> named() {
    return List.of(node);
  }

  @Override
  public String word() {
    return node.equals(Side.LEADER) ? node : node + REST;
  }
}
