package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.harness.cluster.Jvms;
import dev.ordeal.harness.cluster.Node;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Stalls simulated nodes, like a garbage collection pause. Heap faults are not supported, because
 * the nodes have no heaps of their own.
 */
final class SimulatedStalls implements Jvms {
  private final SimulatedCluster cluster;

  SimulatedStalls(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public Optional<String> obstacle(Deed action, Node node) {
    return action == Deed.STALL
        ? Optional.empty()
        : Optional.of(
            "simulated nodes all run in the test's JVM, so they have no heap of their own to"
                + " exhaust");
  }

  @Override
  public Held stall(Node node) {
    var member = cluster.member(node);
    var incarnation = member.incarnation();
    if (incarnation == null) {
      throw new IllegalStateException(
          node.name() + " cannot be stalled: it is not running; start it first");
    }
    member.mark("-- stall");
    var release = incarnation.stall();
    var isReleased = new AtomicBoolean();
    return () -> {
      if (isReleased.compareAndSet(false, true)) {
        member.mark("-- stall ends");
        release.run();
      }
      return "";
    };
  }

  @Override
  public Held exhaustHeap(Node node) {
    throw new IllegalStateException(
        node.name() + " has no heap to exhaust: " + obstacle(Deed.EXHAUST_HEAP, node).orElse(""));
  }

  @Override
  public Optional<Heap> heap(Node node) {
    return Optional.empty();
  }
}
