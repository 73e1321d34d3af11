package dev.ordeal.nemesis;

import dev.ordeal.checkers.internal.events.FaultTargets;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The one-way links from a node or service to another. */
record LinkShape(String from, String to) implements Shape {

  LinkShape {
    if (from.isEmpty() || to.isEmpty()) {
      throw new IllegalArgumentException(
          "a link needs a name at each end, as in app->db, but was '"
              + new FaultTargets.Link(from, to).name()
              + "'");
    }
  }

  @Override
  public Grudge grudge(List<String> nodes, RandomGenerator random) {
    return links(Side.of(from, nodes), Side.of(to, nodes));
  }

  @Override
  public Grudge grudge(Cluster cluster, RandomGenerator random) {
    return links(Side.of(from, cluster), Side.of(to, cluster));
  }

  private static Grudge links(Side senders, Side receivers) {
    return Grudge.oneWay(receivers.facing(senders), senders.facing(receivers));
  }

  @Override
  public List<String> named() {
    return Stream.of(from, to).filter(side -> !side.equals(Side.REST)).toList();
  }

  @Override
  public String word() {
    return new FaultTargets.Link(from, to).name();
  }
}
