package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.Node;
import java.time.Duration;
import java.util.Optional;

/**
 * Skews the wall clocks of simulated nodes, and reads each clock as the node's own program would
 * see it.
 */
final class SimulatedClocks implements Clocks {
  private static final String READER = "the simulated host's clock";

  private final SimulatedCluster cluster;

  SimulatedClocks(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public Skewed bump(Node node, Duration offset) {
    return cluster.member(node).wallClock().skews().bump(offset);
  }

  @Override
  public Skewed rate(Node node, double rate) {
    return cluster.member(node).wallClock().skews().rate(rate, cluster.now());
  }

  @Override
  public void heal(Node node) {
    cluster.member(node).wallClock().skews().clear();
  }

  @Override
  public Optional<Reading> skew(Node node) {
    var incarnation = cluster.member(node).incarnation();
    return Optional.ofNullable(incarnation)
        .map(alive -> {
          var ours = WallClock.trueTime(cluster.now());
          var skew = Duration.between(ours, alive.wallClock());
          return new Reading(ours, skew, Duration.ZERO, READER);
        });
  }

  /**
   * Returns how fast a simulated node's wall clock runs. The rate is computed rather than measured
   * over an interval, because a probe must not advance virtual time.
   */
  @Override
  public Optional<Pace> pace(Node node, Duration apart) {
    var member = cluster.member(node);
    return Optional.ofNullable(member.incarnation())
        .map(alive -> {
          var later = member.wallClock().at(cluster.now() + apart.toNanos());
          double passed = Duration.between(alive.wallClock(), later).toNanos();
          return new Pace(passed / apart.toNanos(), 0, READER);
        });
  }
}
