package dev.ordeal.harness.internal.run.start;

import dev.ordeal.agent.Protocol.Ending;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.FirstStartCrashes;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints.Change;
import dev.ordeal.harness.internal.supervision.FirstStartHook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;

/**
 * Measures a first start without crashes. It shows that the nodes can start at all, how long that
 * takes, and which durable changes they make.
 */
final class Baseline implements FirstStartHook {
  private final FirstStartCrashes request;
  private final DoubleSupplier slowdown;
  private final List<Step> steps = new ArrayList<>();
  private final Map<String, Duration> starts = new HashMap<>();
  private long stageBegan = System.nanoTime();
  private Runnable detach = () -> {};

  /** A durable change, and the time from the launch of its node until it was made. */
  record Step(String key, String node, List<String> stack, Duration reached) {}

  Baseline(FirstStartCrashes request, DoubleSupplier slowdown) {
    this.request = request;
    this.slowdown = slowdown;
  }

  @Override
  public double slowdown() {
    return slowdown.getAsDouble();
  }

  @Override
  public synchronized void attach(Cluster cluster) {
    stageBegan = System.nanoTime();
    cluster
        .capability(JvmPoints.class)
        .ifPresent(
            points -> detach = points.watchChanges(request.targets().apply(cluster), this::add));
  }

  private synchronized void add(Change change) {
    steps.add(
        new Step(
            change.key(),
            change.hit().node().name(),
            change.stack(),
            Duration.ofNanos(System.nanoTime() - stageBegan)));
    change.hit().end(Ending.CONTINUE);
  }

  @Override
  public synchronized void ready(List<Node> stage) {
    long now = System.nanoTime();
    stage.forEach(node -> starts.put(node.name(), Duration.ofNanos(now - stageBegan)));
    stageBegan = now;
  }

  void detach() {
    detach.run();
  }

  synchronized List<Step> steps() {
    return List.copyOf(steps);
  }

  /** Returns how long the slowest of these nodes took to start. */
  synchronized Duration startOf(List<Node> stage) {
    return stage.stream()
        .map(node -> starts.getOrDefault(node.name(), Duration.ZERO))
        .reduce(Duration.ZERO, (one, other) -> one.compareTo(other) > 0 ? one : other);
  }
}
