package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Node;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Resolves the selectors in a fault's parameters to actual nodes and network links. Examples are
 * the targets {@code minority} and the partition shape {@code halves}.
 */
public interface Selector {

  /** Returns the nodes that targets such as {@code minority} or {@code n1,n2} currently select. */
  List<Node> nodes(String targets, Cluster cluster, RandomGenerator random);

  /** Returns the links that a shape such as {@code halves} selects. */
  Grudge links(String shape, Cluster cluster, RandomGenerator random);

  /** Returns whether a shape refers to the node that currently leads. */
  boolean needsLeader(String shape, Cluster cluster);

  /** Returns a selector in whose shapes the given node is the leader. */
  Selector ledBy(Node leader);

  /** Returns whether a shape can select other links each time. */
  boolean isRandom(String shape);

  /** Returns every node that the targets can select. */
  List<Node> candidates(String targets, Cluster cluster);

  /** Returns whether the targets name their nodes or services, instead of choosing them. */
  boolean isNamed(String targets);

  /**
   * Checks that the cluster supports a shape, and has the nodes that it names.
   *
   * @throws dev.ordeal.harness.cluster.SetupFailure if it does not
   */
  void requireLinks(String shape, Cluster cluster);
}
