package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Services;
import java.util.List;
import java.util.random.RandomGenerator;

/** The one-way links from a node or service to another. */
record LinkShape(String from, String to) implements Shape {
  static final String ARROW = "->";

  LinkShape {
    if (from.isEmpty() || to.isEmpty()) {
      throw new IllegalArgumentException(
          "a link needs a name at each end, as in app->db, but was '" + from + ARROW + to + "'");
    }
  }

  @Override
  public Grudge grudge(List<String> nodes, RandomGenerator random) {
    return Grudge.oneWay(List.of(to), List.of(from));
  }

  @Override
  public Grudge grudge(Cluster cluster, RandomGenerator random) {
    return Grudge.oneWay(Services.nodesNamed(cluster, to), Services.nodesNamed(cluster, from));
  }

  @Override
  public List<String> named() {
    return List.of(from, to);
  }

  @Override
  public String word() {
    return from + ARROW + to;
  }
}
