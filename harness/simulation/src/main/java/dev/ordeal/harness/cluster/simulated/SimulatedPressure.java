package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Pressure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Simulates CPU starvation of a node. Normally a simulated node handles each event in zero virtual
 * time. Under this fault it handles events one after another, and each takes one millisecond
 * divided by the fraction of the CPU that the node has left.
 */
final class SimulatedPressure implements Pressure {
  private static final double EVENT_NANOS = Duration.ofMillis(1).toNanos();

  private final SimulatedCluster cluster;
  private final List<Weight> weights = new ArrayList<>();

  private record Weight(Member member, long eventNanos) {}

  SimulatedPressure(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public Optional<String> obstacle(Resource resource, Node node) {
    return resource == Resource.CPU
        ? Optional.empty()
        : Optional.of(
            "simulated nodes all run in the test's JVM, so they share its " + resource.words());
  }

  /**
   * Limits the CPU share of a simulated node. If several limits are active at once, the strictest
   * one applies.
   */
  @Override
  public Pressed press(Node node, Resource resource, double left) {
    obstacle(resource, node)
        .ifPresent(why -> {
          throw new IllegalStateException(node.name() + " cannot be starved: " + why);
        });
    var member = cluster.member(node);
    var weight = new Weight(member, (long) (EVENT_NANOS / left));
    weights.add(weight);
    weigh(member);
    return () -> {
      if (weights.removeIf(one -> one == weight)) {
        weigh(member);
      }
    };
  }

  private void weigh(Member member) {
    member.takePerEvent(
        weights.stream()
            .filter(weight -> weight.member == member)
            .mapToLong(weight -> weight.eventNanos)
            .max()
            .orElse(0));
  }

  @Override
  public Optional<Reading> read(Node node, Resource resource) {
    return Optional.empty();
  }
}
