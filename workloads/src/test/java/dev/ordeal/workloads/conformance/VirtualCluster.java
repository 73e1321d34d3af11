package dev.ordeal.workloads.conformance;

import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.VirtualTime;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * A cluster that consists only of named nodes and a virtual clock. The nodes run nothing, and no
 * socket is ever opened.
 */
final class VirtualCluster implements Cluster, VirtualTime {
  private record Event(long time, long order, Runnable task) {}

  /** The port of a node is its number, by which {@link InMemoryHttp} finds it. */
  private record NamedNode(int number) implements Node {
    @Override
    public String name() {
      return "n" + number;
    }

    @Override
    public InetSocketAddress address() {
      return new InetSocketAddress(InetAddress.getLoopbackAddress(), number);
    }

    @Override
    public Rpc rpc() {
      throw new UnsupportedOperationException("reference services are called in memory");
    }
  }

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::order));
  private final List<Node> nodes;
  private long now;
  private long scheduled;

  VirtualCluster(int size) {
    nodes = IntStream.rangeClosed(1, size).<Node>mapToObj(NamedNode::new).toList();
  }

  @Override
  public String backend() {
    return "simulated";
  }

  @Override
  public List<Node> nodes() {
    return nodes;
  }

  @Override
  public <C> Optional<C> capability(Class<C> kind) {
    return kind == VirtualTime.class ? Optional.of(kind.cast(this)) : Optional.empty();
  }

  @Override
  public long now() {
    return now;
  }

  @Override
  public boolean runNext(long limit) {
    if (events.isEmpty() || events.peek().time() > limit) {
      now = Math.max(now, limit);
      return false;
    }
    Event event = events.remove();
    now = Math.max(now, event.time());
    event.task().run();
    return true;
  }

  @Override
  public void at(long time, Runnable task) {
    events.add(new Event(time, scheduled++, task));
  }

  @Override
  public void close() {}
}
