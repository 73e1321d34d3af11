package dev.ordeal.harness.cluster.running;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Probes whether a node is up when the system under test is a library in this JVM. Such a node has
 * no port to connect to and no links, so the probe calls the user's readiness check instead.
 */
record ReadinessProbes(Predicate<? super Node> readyWhen) implements Probes {

  @Override
  public Map<Link, Reply> links(Collection<Link> links, int bytes, Duration patience) {
    return Map.of();
  }

  @Override
  public Reply node(Node node) {
    long start = System.nanoTime();
    var answer = isReady(node) ? Answer.ANSWERED : Answer.REFUSED;
    return new Reply(answer, Duration.ofNanos(System.nanoTime() - start));
  }

  private boolean isReady(Node node) {
    try {
      return readyWhen.test(node);
    } catch (RuntimeException | AssertionError notReady) {
      return false;
    }
  }
}
