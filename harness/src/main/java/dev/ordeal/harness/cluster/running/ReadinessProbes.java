package dev.ordeal.harness.cluster.running;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.function.Predicate;

/** Probes a library in this JVM, which has no port or links, with the user's readiness check. */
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
