package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.nemesis.internal.literals.Quotes;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A constant of {@link Shape}. The enum does not implement that interface itself, because each
 * would then initialise the other, and the constants could be null.
 */
record DrawnShape(ShapePattern pattern) implements Shape {

  @Override
  public Grudge grudge(List<String> nodes, RandomGenerator random) {
    return pattern.grudge(nodes, random);
  }

  @Override
  public Grudge grudge(Cluster cluster, RandomGenerator random) {
    return pattern.grudge(cluster, random);
  }

  @Override
  public void requireSupport(Cluster cluster) {
    pattern.requireSupport(cluster);
  }

  @Override
  public boolean isRandom() {
    return pattern != ShapePattern.HALVES && pattern != ShapePattern.EVERYBODY;
  }

  @Override
  public String word() {
    return Quotes.keyword(pattern);
  }

  @Override
  public String toString() {
    return pattern.name();
  }
}
