package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Grudge;
import java.util.List;
import java.util.random.RandomGenerator;

/** Isolates one named node from all others; see {@link Shape#apart}. */
record ApartShape(String node) implements Shape {
  static final String REST = "|rest";

  @Override
  public Grudge grudge(List<String> nodes, RandomGenerator random) {
    var others = nodes.stream().filter(other -> !other.equals(node)).toList();
    return Grudge.between(List.of(List.of(node), others));
  }

  @Override
  public List<String> named() {
    return List.of(node);
  }

  @Override
  public String word() {
    return node + REST;
  }
}
